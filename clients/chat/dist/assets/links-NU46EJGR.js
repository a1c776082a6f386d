import{e as t,f as o,g as p}from"./chunk-MUSSAFWW.js";import"./chunk-KLAUSKV7.js";import"./chunk-U4PRTZXQ.js";var e=void 0;export{e as default,p as linkAt,o as linkTo,t as withoutPunctuation};
