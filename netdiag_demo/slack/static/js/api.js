// Connects the page to the server: POST /page/act for actions, and an event stream for updates.

import { toast } from "./popover.js";
import { go } from "./route.js";
import { channel as room, dropMessage, isBot, putMessage, store, touch } from "./store.js";

/** Performs an action as the current person. Resolves to {ok, notice, errors, options}; never throws. */
export async function act(name, body = {}) {
  try {
    const answer = await fetch("/page/act", {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ act: name, as: store.state.me, ...body }),
    });
    return await answer.json();
  } catch {
    return { ok: false, notice: "The local Slack does not respond.", errors: {} };
  }
}

/** Shows a direct message of the app as a phone does: only its text, which leads to it. */
function announce(id, message) {
  const here = store.route.channel === id && store.route.tab === "messages";
  if (here || !room(id)?.is_im || !isBot(message.user) || message.is_ephemeral) return;
  const said = message.text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");
  toast(said, () => go({ channel: id, tab: "messages" }));
}

const HANDLERS = {
  state(data) {
    store.state = data;
  },
  message({ channel, message }) {
    if (putMessage(channel, message)) announce(channel, message);
  },
  message_deleted({ channel, ts }) {
    dropMessage(channel, ts);
  },
  channel(room) {
    const at = store.state.channels.findIndex((one) => one.id === room.id);
    if (at >= 0) store.state.channels[at] = room;
    else store.state.channels.push(room);
  },
  modals({ stack }) {
    store.state.modals = stack;
  },
  home({ view }) {
    store.state.home = view;
  },
};

let stream = null;

/** Opens the event stream of a person. `ready` is called when their state has arrived. */
export function listen(who, ready) {
  stream?.close();
  stream = new EventSource(`/page/events?as=${encodeURIComponent(who)}`);
  for (const [kind, handle] of Object.entries(HANDLERS)) {
    stream.addEventListener(kind, (event) => {
      handle(JSON.parse(event.data));
      if (kind === "state") ready();
      document.body.dataset.live = "yes";
      touch();
    });
  }
  stream.addEventListener("error", () => {
    document.body.dataset.live = "no";
    touch();
  });
}
