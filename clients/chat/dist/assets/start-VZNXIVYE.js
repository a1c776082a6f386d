import{Ld as t}from"./chunk-L7BZ7GYJ.js";import"./chunk-U4PRTZXQ.js";var p=void 0;export{p as default,t as start};
