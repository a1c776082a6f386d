import{d as t,e as o}from"./chunk-H6DPJJWO.js";import"./chunk-KLAUSKV7.js";import"./chunk-U4PRTZXQ.js";var a=void 0;export{a as default,o as emojiOf,t as emojis};
