// Converts mrkdwn to DOM nodes. Output of hosts is always shown as text, whatever it contains.

import { h } from "./dom.js";
import { EMOJI, emoji } from "./emoji.js";
import { store } from "./store.js";

const TOKEN = new RegExp(
  [
    "```(?<pre>[\\s\\S]+?)```",
    "`(?<code>[^`\\n]+)`",
    "<(?<angle>[^<>\\n]+)>",
    "(?<![\\p{L}\\p{N}*])\\*(?<bold>[^\\s*](?:[^*\\n]*[^\\s*])?)\\*(?![\\p{L}\\p{N}*])",
    "(?<![\\p{L}\\p{N}_])_(?<italic>[^\\s_](?:[^_\\n]*[^\\s_])?)_(?![\\p{L}\\p{N}_])",
    "(?<![\\p{L}\\p{N}~])~(?<strike>[^\\s~](?:[^~\\n]*[^\\s~])?)~(?![\\p{L}\\p{N}~])",
    ":(?<emoji>[a-z0-9_+-]+):",
  ].join("|"),
  "gu",
);
const TAGS = { bold: "strong", italic: "em", strike: "s" };

export const unescape = (text) => text.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&");

/** Returns the nodes of a mrkdwn text. Code blocks are parsed before quotes, because their lines can look like quotes. */
export function mrkdwn(text) {
  const pieces = text.split(/\n?(```[\s\S]+?```)\n?/);
  return pieces.flatMap((piece, index) => (index % 2 ? inline(piece) : quoted(piece)));
}

function quoted(text) {
  if (!text) return [];
  const nodes = [];
  let lines = [];
  let inQuote = false;
  const flush = () => {
    if (!lines.length) return;
    const content = inline(lines.join("\n"));
    nodes.push(...(inQuote ? [h("blockquote", {}, content)] : content));
    lines = [];
  };
  for (const line of text.split("\n")) {
    const quote = /^(?:&gt;|>) ?(.*)$/.exec(line);
    if (Boolean(quote) !== inQuote) {
      flush();
      inQuote = Boolean(quote);
    }
    lines.push(quote ? quote[1] : line);
  }
  flush();
  return nodes;
}

function inline(text) {
  const nodes = [];
  let end = 0;
  for (const match of text.matchAll(TOKEN)) {
    const node = token(match.groups);
    if (node === null) continue;
    if (match.index > end) nodes.push(unescape(text.slice(end, match.index)));
    nodes.push(node);
    end = match.index + match[0].length;
  }
  if (end < text.length) nodes.push(unescape(text.slice(end)));
  return nodes;
}

function token(groups) {
  if (groups.pre !== undefined) return h("pre", {}, unescape(groups.pre.replace(/^\n|\n$/g, "")));
  if (groups.code !== undefined) return h("code", {}, unescape(groups.code));
  if (groups.angle !== undefined) return angle(groups.angle);
  if (groups.emoji !== undefined) return groups.emoji in EMOJI ? emojiNode(groups.emoji) : null;
  for (const [name, tag] of Object.entries(TAGS)) {
    if (groups[name] !== undefined) return h(tag, {}, inline(groups[name]));
  }
  return null;
}

/** Renders <url|label>, <@U…>, <#C…>, <!here>, <!subteam^S…> and <!date^…>. Anything else is shown as text. */
function angle(body) {
  const [target, label] = split(body);
  if (target.startsWith("@")) return userMention(target.slice(1));
  if (target.startsWith("#")) return channelMention(target.slice(1), label);
  if (target.startsWith("!subteam^")) return groupMention(target.slice(9), label);
  if (target.startsWith("!date^")) return dateNode(target.split("^"), label);
  if (target.startsWith("!")) return h("span", { class: "mention" }, `@${target.slice(1)}`);
  return link(unescape(target), label === undefined ? undefined : unescape(label));
}

function split(body) {
  const bar = body.indexOf("|");
  return bar < 0 ? [body, undefined] : [body.slice(0, bar), body.slice(bar + 1)];
}

export function emojiNode(name) {
  return h("span", { class: "emoji", role: "img", "aria-label": name.replaceAll("_", " "), title: `:${name}:` }, emoji(name));
}

/** Returns a link if its URL has an allowed scheme, otherwise only the text. */
export function link(url, label) {
  let safe;
  try {
    safe = new URL(url);
  } catch {
    return document.createTextNode(label ?? url);
  }
  if (!["http:", "https:", "mailto:"].includes(safe.protocol)) return document.createTextNode(label ?? url);
  const own = safe.origin === location.origin;
  const outside = own ? {} : { target: "_blank", rel: "noopener noreferrer" };
  return h("a", { href: safe.href, title: safe.href, ...outside }, label ?? url);
}

export function userMention(id) {
  const who = store.state.people[id];
  const mine = id === store.state.me ? " mention-me" : "";
  return h("span", { class: `mention${mine}`, title: who?.real_name }, `@${who?.name ?? id}`);
}

export function channelMention(id, label) {
  const room = store.state.channels.find((one) => one.id === id);
  const name = room?.name ?? label ?? id;
  return room ? h("a", { class: "mention", href: `#/c/${id}` }, `#${name}`) : h("span", { class: "mention" }, `#${name}`);
}

export function groupMention(id, label) {
  const group = store.state.groups[id];
  const mine = group?.users.includes(store.state.me) ? " mention-me" : "";
  return h("span", { class: `mention${mine}`, title: group?.name }, label ?? `@${group?.handle ?? id}`);
}

function dateNode([, seconds, format], fallback) {
  return h("time", {}, dated(Number(seconds), format ?? "{date_short} {time}") ?? fallback ?? "");
}

/** Formats a time with Slack's date tokens, in the browser's time zone. Like Slack, it begins with a capital. */
export function dated(seconds, format) {
  const at = new Date(seconds * 1000);
  if (Number.isNaN(at.getTime())) return null;
  const text = format.replace(/\{(\w+)\}/g, (whole, name) => {
    const plain = name.replace(/_pretty$/, "");
    const near = plain === name ? "" : nearDay(at).toLowerCase();
    return near || (TOKENS[plain]?.(at) ?? whole);
  });
  return text.charAt(0).toUpperCase() + text.slice(1);
}

const day = (style) => (at) => at.toLocaleDateString(undefined, style);
const pad = (number) => String(number).padStart(2, "0");
const thisYear = (at) => at.getFullYear() === new Date().getFullYear();
const TOKENS = {
  date_num: (at) => `${at.getFullYear()}-${pad(at.getMonth() + 1)}-${pad(at.getDate())}`,
  date_slash: day({ day: "2-digit", month: "2-digit", year: "numeric" }),
  date: day({ month: "long", day: "numeric", year: "numeric" }),
  date_short: day({ month: "short", day: "numeric", year: "numeric" }),
  date_long: day({ weekday: "long", month: "long", day: "numeric", year: "numeric" }),
  date_long_full: day({ month: "long", day: "numeric", year: "numeric" }),
  day_divider: (at) => day({ weekday: "long", month: "long", day: "numeric", year: thisYear(at) ? undefined : "numeric" })(at),
  time: (at) => clock(at),
  time_secs: (at) => at.toLocaleTimeString(undefined, { hour: HOUR, minute: "2-digit", second: "2-digit" }),
  ago: (at) => ago((Date.now() - at) / 1000),
};

/** Returns "Yesterday", "Today" or "Tomorrow", or nothing for every other day. */
export function nearDay(at) {
  const days = Math.round((new Date(at).setHours(0, 0, 0, 0) - new Date().setHours(0, 0, 0, 0)) / 86_400_000);
  return { "-1": "Yesterday", 0: "Today", 1: "Tomorrow" }[days] ?? "";
}

function ago(seconds) {
  const [size, unit] = [[86_400, "day"], [3_600, "hour"], [60, "minute"], [1, "second"]].find(([one]) => Math.abs(seconds) >= one) ?? [1, "second"];
  return new Intl.RelativeTimeFormat(undefined, { numeric: "auto" }).format(-Math.round(seconds / size), unit);
}

/** The time of day, the same in every place of the page: 9:05 AM, or 09:05. */
export const clock = (at) => at.toLocaleTimeString(undefined, { hour: HOUR, minute: "2-digit" });
const HOUR = new Intl.DateTimeFormat(undefined, { hour: "numeric" }).resolvedOptions().hour12 ? "numeric" : "2-digit";

/** Renders a text object: mrkdwn with its markup, plain_text with emoji only. */
export function textObject(object) {
  if (!object) return [];
  return object.type === "mrkdwn" ? mrkdwn(object.text) : plain(object.text);
}

export function plain(text) {
  const nodes = [];
  let end = 0;
  for (const match of text.matchAll(/:([a-z0-9_+-]+):/g)) {
    if (!(match[1] in EMOJI)) continue;
    nodes.push(unescape(text.slice(end, match.index)), emojiNode(match[1]));
    end = match.index + match[0].length;
  }
  nodes.push(unescape(text.slice(end)));
  return nodes;
}

/** Returns the plain text of a text object, for example for labels that screen readers use. */
export const words = (object) => unescape(object?.text ?? "");
