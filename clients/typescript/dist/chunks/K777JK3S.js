import {
  __commonJS
} from "./P62C2A53.js";

// (disabled):crypto
var require_crypto = __commonJS({
  "(disabled):crypto"() {
  }
});

export {
  require_crypto
};
