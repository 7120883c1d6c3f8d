// Holds the state of the page for the person it acts as. Server-sent events keep it up to date.

const seenKey = "workspace.seen";

export const store = {
  state: null, // the server's snapshot
  ephemerals: new Map(), // person -> channel -> [message]; lost on reload, as on Slack
  held: new Map(), // values of selects and inputs: surface id -> block_id -> action_id -> state entry
  route: { channel: null, thread: null, tab: null },
  drafts: new Map(),
};

const watchers = new Set();
let scheduled = false;

export function watch(draw) {
  watchers.add(draw);
}

export function touch() {
  if (scheduled) return;
  scheduled = true;
  requestAnimationFrame(() => {
    scheduled = false;
    if (pressed) waiting = true;
    else for (const draw of watchers) draw();
  });
}

// A button that is replaced while the mouse is pressed on it would never get its click.
let pressed = false;
let waiting = false;
addEventListener("pointerdown", () => (pressed = true), true);
for (const end of ["pointerup", "pointercancel", "blur"]) {
  addEventListener(end, () => setTimeout(release), true); // after the click
}

function release() {
  pressed = false;
  if (waiting) touch();
  waiting = false;
}

export const me = () => store.state.me;
export const person = (id) => store.state.people[id] ?? { id, name: id, real_name: id, color: "888888" };
export const channel = (id) => store.state.channels.find((one) => one.id === id);
export const isBot = (id) => id === store.state.bot.id;
export const isApp = (room) => Boolean(room?.is_im);
export const isMember = (room) => room.members.includes(me());

export function title(room) {
  return room.is_im ? store.state.bot.name : `#${room.name}`;
}

/** Returns the messages of a channel for this person in order, including ephemeral ones. */
export function messages(id) {
  const kept = store.state.messages[id] ?? [];
  const own = store.ephemerals.get(me())?.get(id) ?? [];
  return [...kept, ...own].sort((a, b) => (a.ts < b.ts ? -1 : 1));
}

export function isReply(message) {
  return message.thread_ts !== undefined && message.thread_ts !== message.ts;
}

export const inChannel = (id) => messages(id).filter((one) => !isReply(one) || one.subtype === "thread_broadcast");
export const inThread = (id, ts) => messages(id).filter((one) => isReply(one) && one.thread_ts === ts);

/** Adds a message or replaces the one of the same ts. Returns whether it is new. */
export function putMessage(id, message) {
  let list;
  if (message.is_ephemeral) {
    const mine = store.ephemerals.get(me()) ?? new Map();
    store.ephemerals.set(me(), mine);
    list = mine.get(id) ?? [];
    mine.set(id, list);
  } else {
    list = store.state.messages[id] ??= [];
  }
  const at = list.findIndex((one) => one.ts === message.ts);
  if (at >= 0) list[at] = message;
  else list.push(message);
  return at < 0;
}

export function dropMessage(id, ts) {
  for (const list of [store.state.messages[id], store.ephemerals.get(me())?.get(id)]) {
    const at = list ? list.findIndex((one) => one.ts === ts) : -1;
    if (at >= 0) list.splice(at, 1);
  }
}

// -- unread marks: per person, until this tab is closed

const seen = JSON.parse(sessionStorage.getItem(seenKey) ?? "{}");
const started = String(Date.now() / 1000);

export function markSeen(id) {
  const last = messages(id).at(-1)?.ts ?? "0";
  const key = `${me()}/${id}`;
  if (seen[key] === last) return;
  seen[key] = last;
  sessionStorage.setItem(seenKey, JSON.stringify(seen));
}

export function unread(id) {
  const last = seen[`${me()}/${id}`] ?? started;
  return messages(id).filter((one) => one.ts > last && one.user !== me()).length;
}
