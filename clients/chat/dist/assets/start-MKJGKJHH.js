import{Ld as t}from"./chunk-KLAUSKV7.js";import"./chunk-U4PRTZXQ.js";var p=void 0;export{p as default,t as start};
