// The button that shows the current person and switches to another. On a phone, the sidebar's list is out of sight.

import { avatar } from "./avatar.js";
import { h } from "./dom.js";
import { menu } from "./popover.js";
import { actAs } from "./route.js";
import { me, store } from "./store.js";

export function personButton() {
  const others = Object.values(store.state.people).filter((one) => !one.is_bot && one.id !== me());
  const items = others.map((one) => ({ label: `Switch to ${one.real_name}${one.is_restricted ? " (guest)" : ""}`, run: () => actAs(one.id) }));
  const name = store.state.people[me()].real_name;
  return h(
    "button",
    { class: "acting-chip", type: "button", "aria-haspopup": "menu", "aria-label": `Switch user (now ${name})`, onclick: (event) => menu(event.currentTarget, "Switch user", items) },
    avatar(me(), "tiny"),
    h("span", {}, name),
    h("span", { "aria-hidden": "true" }, "▾"),
  );
}
