// src/signed-out.ts
var SignedOut = class extends Error {
  name = "SignedOut";
};

export {
  SignedOut
};
