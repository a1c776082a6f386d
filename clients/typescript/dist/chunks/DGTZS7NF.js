// src/profile.ts
var profileOf = ({ display_name: displayName, ...rest }) => ({ displayName, ...rest });

export {
  profileOf
};
