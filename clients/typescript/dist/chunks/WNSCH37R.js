import {
  require_crypto
} from "./K777JK3S.js";
export default require_crypto();
