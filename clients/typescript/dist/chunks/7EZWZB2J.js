// src/groups.ts
function groupPhoto(channel, avatar, tenant = 0) {
  const id = /^blob:([0-9a-f]{32})$/.exec(avatar)?.[1];
  return id && `/v1/photos/${channel}/${id}${tenant ? `?tenant=${tenant}` : ""}`;
}
var isDeletion = (event) => event.type === 11 /* Closed */;
async function wasDeleted(channel) {
  try {
    return (await channel.history({ after: 0 })).some(isDeletion);
  } catch (error) {
    if (error.code === "not_found") return false;
    throw error;
  }
}

export {
  groupPhoto,
  isDeletion,
  wasDeleted
};
