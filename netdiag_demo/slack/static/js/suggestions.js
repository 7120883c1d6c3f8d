// Suggests the next step of the demo below the input field.

import { h } from "./dom.js";
import { menu } from "./popover.js";
import { actAs } from "./route.js";
import { store } from "./store.js";

const done = new Set(); // commands that were sent, and people who were chosen

export function markDone(commandOrPerson) {
  done.add(commandOrPerson);
}

/** Returns the buttons for the next step and for all steps. `fill` puts a command into the input field. */
export function suggestionButtons(fill) {
  const steps = store.state.suggestions;
  if (done.size) markDone(store.state.people[store.state.me].name);
  const follow = (step) => (step.command ? fill(step.command) : actAs(step.person));
  const next = steps.find((step) => !done.has(step.command || step.person));
  const items = steps.map((step) => ({ label: step.label, about: step.command, run: () => follow(step) }));
  return [
    next ? h("button", { class: "suggestion", type: "button", title: next.label, onclick: () => follow(next) }, `Next: ${next.command || next.label}`) : null,
    h("button", { class: "suggestion more", type: "button", "aria-haspopup": "menu", onclick: (event) => menu(event.currentTarget, "Things to try", items) }, "All steps"),
  ].filter(Boolean);
}
