/** The cluster at one moment: workers in two columns, the client above, the controller below, and messages on their way. */

import { html, useMemo } from "/ui/vendor/htm-preact-standalone.js";
import { CLIENT, CONTROLLER, countUpTo, during, nameOf, NEVER, sceneAt } from "./film.js";
import { calm } from "./player.js";

/** Across in percent, down in pixels. */
const WIDTH = 35;
const HEIGHT = 104;
const ROW = 170;
const EDGE = 38;
const MARGIN = 14;

const ARROWS = ["↖↑↗", "← →", "↙↓↘"];
const LEASE_MILLIS = 600;
/** A lost message is seen for this share of its flight where it stops. */
const LINGER = 0.3;

/** Where everything stands, and where lines begin and end. */
function layoutOf(workers) {
  const top = (id) => EDGE + MARGIN + ROW * (workers.indexOf(id) >> 1);
  const height = top(workers.at(-1)) + HEIGHT + MARGIN + EDGE;
  const column = (id) => workers.indexOf(id) % 2;
  const port = (id, towards) => {
    if (!workers.includes(id)) {
      return [50, id === CLIENT ? EDGE : height - EDGE];
    }
    const stacked = column(id) === column(towards) && Math.abs(top(id) - top(towards)) === ROW;
    const [x, y] = stacked ? [WIDTH / 2, top(towards) > top(id) ? HEIGHT : 0] : [WIDTH, HEIGHT / 2];
    return [column(id) ? 100 - x : x, top(id) + y];
  };
  const along = (from, to, share) => port(from, to).map((start, axis) => start + share * (port(to, from)[axis] - start));
  // Long lines cross others in the middle, so their knots sit beside it.
  const knot = (from, to) => {
    const fall = port(to, from)[1] - port(from, to)[1];
    return 0.5 + (Math.abs(fall) < ROW ? 0 : Math.sign(fall) * (Math.abs(fall) === ROW ? -0.22 : 0.12));
  };
  const box = (id) => ({ top: `${top(id)}px`, [column(id) ? "right" : "left"]: 0, width: `${WIDTH}%`, height: `${HEIGHT}px` });
  const pairs = [...workers, CONTROLLER].flatMap((one, n, all) => all.slice(n + 1).map((other) => [one, other]));
  return { workers, height, along, knot, box, pairs };
}

/** @param hurries whether time goes so fast that routine messages would only flicker */
export function Stage({ film, time, hurries, showsLinks, onPick }) {
  const layout = useMemo(() => layoutOf(Object.keys(film.workers)), [film]);
  const cluster = sceneAt(film.cluster, time);
  const flights = during(film.flights, time).filter((flight) => !((hurries || film.hidden.includes("controller")) && flight.routine));
  const isPlain = film.hidden.includes("controller");
  const isShown = (id) => !isPlain || cluster.members.includes(id);
  const node = (id) => ({ "data-node": id, disabled: !onPick, "aria-haspopup": "dialog", onClick: (event) => onPick([id], event) });
  const begun = countUpTo(film.calls, time);
  const call = film.calls[begun - 1];
  const together = film.calls.slice(Math.max(0, begun - layout.workers.length), begun).filter(({ at, text }) => at === call.at && text === call.text);
  const answer = together.map((each) => (each.until <= time ? each.answer.text : "…")).join(", ");
  return html`<div class="stage" style=${{ height: `${layout.height}px` }}>
    ${useMemo(() => html`<button class="node client" ...${node(CLIENT)}>
      <b>client</b> ${call && html`<span>${call.text} at ${together.map(({ worker }) => worker).join(", ")} → <b>${answer}</b></span>`}
    </button>`, [call, answer, film])}
    ${layout.workers.filter(isShown).map((id) => html`<${Worker} key=${id} id=${id} film=${film} time=${time} cluster=${cluster} box=${layout.box} node=${node} />`)}
    ${useMemo(() => html`
      ${!isPlain && html`<button class="node controller ${cluster.up ? "" : "down"}" ...${node(CONTROLLER)}>
        <b>controller</b> <span>${opinionOf(cluster, !film.hidden.includes("terms"))}</span>
      </button>`}
      ${layout.pairs.filter((pair) => pair.every(isShown)).map((pair) => html`<${Line} pair=${pair} layout=${layout} cluster=${cluster} isShown=${showsLinks} onPick=${onPick} />`)}`, [cluster])}
    <div class="flights" aria-hidden="true">${flights.map((flight) => html`<${Flight} key=${flight} flight=${flight} time=${time} layout=${layout} />`)}</div>
  </div>`;
}

function opinionOf({ up, active, term, leader, stuck, members, suspected, down }, showsTerms) {
  const leadership = leader ? `${leader} leads` : stuck ? "cannot elect a leader" : "electing";
  const plan = term === 0 ? `replicas: ${members.toSorted().join(", ") || "none"}` : `${showsTerms ? `term ${term}, ` : ""}${leadership}`;
  const doubts = [suspected.length > 0 && `suspects ${suspected.join(", ")}`, down.length > 0 && `${down.join(", ")} down`];
  return active ? [plan, ...doubts].filter(Boolean).join("; ") : up ? "none is active" : "down";
}

function Worker({ id, film, time, cluster, box, node }) {
  const frames = film.workers[id];
  const scene = sceneAt(frames, time);
  const lease = scene?.copy.leaseUntil === NEVER ? NEVER : Math.max(0, Math.ceil(scene?.copy.leaseUntil - time));
  const waiting = scene?.state === "paused" ? waitingFor(id, film, time) : 0;
  return useMemo(() => {
    if (!scene) {
      return null;
    }
    const { state, copy } = scene;
    const showsTerms = !film.hidden.includes("terms");
    const last = copy.log.at(-1);
    const leads = copy.role === "leader" || copy.role === "elected";
    const notes = [
      state === "paused" && `paused, ${waiting} queued`,
      scene.diskFull && "disk full",
      scene.diskSlow && "disk slow",
      copy.locked && `${film.key} is locked`,
      copy.holdsBack && "awaits lease expiry",
      leads && last && !last.committed && `acks: ${copy.acks}\u00a0of\u00a0${cluster.members.length}`,
      lease > 0 && (lease === NEVER ? "needs no lease" : `lease ${lease}\u00a0ms`),
    ].filter(Boolean);
    return html`<button class="node worker ${state} is-${copy.role}" style=${box(id)} ...${node(id)}>
      <span class="strip">
        <b>${id}</b> <span class="role ${state === "down" ? state : copy.role}">${state === "down" ? state : copy.role}</span>
        ${copy.term > 0 && showsTerms && html` <span class="term">term ${copy.term}</span>`}
      </span>
      <span class="log">
        ${copy.term === 0 && copy.value && html`<span class="slot file committed">a=${copy.value}</span>`}
        ${copy.log.map((slot) => html`<${Slot} ...${slot} showsTerms=${showsTerms} />`)}
      </span>
      <span class="strip">${copy.term > 0 && copy.value && html`<b class="holds">${film.key}=${copy.value}</b> `}<span class="notes">${notes.join(", ")}</span></span>
      ${lease > 0 && lease < NEVER && html`<i class="lease" style=${{ width: `${Math.min(100, (100 * lease) / LEASE_MILLIS)}%` }}></i>`}
    </button>`;
  }, [scene, lease, waiting, cluster]);
}

/** How many messages have reached a worker since it was paused. */
function waitingFor(id, film, time) {
  const frames = film.workers[id].slice(0, countUpTo(film.workers[id], time));
  const since = frames[frames.findLastIndex(({ scene }) => scene.state !== "paused") + 1].at;
  return during(film.flights, since, time).filter(({ to, until, fate }) => to === id && until <= time && fate === "arrives").length;
}

function Slot({ index, term, text, onDisk, committed, showsTerms }) {
  const words = `${showsTerms ? `#${index} of term ${term}: ` : ""}${text}, ${onDisk ? "on disk" : "in memory"}${committed ? ", committed" : ""}`;
  return html`<span class="slot ${onDisk ? "" : "unsynced"} ${committed ? "committed" : ""}" style=${{ order: -index }} role="img" aria-label=${words} title=${words}>
    <small>${showsTerms ? `#${index}` : "log"}</small>${text === "barrier" ? `⚑${term}` : text}
  </span>`;
}

function Line({ pair, layout, cluster, isShown, onPick }) {
  const [one, other] = pair;
  const ways = [pair, [other, one]];
  const cut = ways.filter((way) => cluster.cut.includes(way.join(">")));
  const state = cut.length > 0 ? "cut" : ways.some((way) => cluster.slow.includes(way.join(">"))) ? "slow" : "whole";
  const words = cut.length === 1 ? `cut from ${cut[0].map(nameOf).join(" to ")}` : state === "whole" ? "up" : state;
  const [[x1, y1], [x2, y2], [x, y]] = [0, 1, layout.knot(one, other)].map((share) => layout.along(one, other, share));
  const ends = { x1: `${x1}%`, y1, x2: `${x2}%`, y2 };
  const label = `Link ${pair.map(nameOf).join(" – ")}: ${words}`;
  const pick = (event) => onPick && onPick(pair, event);
  return (isShown || state !== "whole") && html`<div class="line ${state}">
    <svg aria-hidden="true"><line ...${ends} /><line class="wide" ...${ends} onClick=${pick} /></svg>
    <button class="knot" data-line=${pair.join(".")} style=${{ left: `${x}%`, top: `${y}px` }} disabled=${!onPick} aria-haspopup="dialog" aria-label=${label} title=${label} onClick=${pick}>
      ${cut.length === 1 ? cut[0].join("↛") : { cut: "✕", slow: "slow" }[state]}
    </button>
  </div>`;
}

function Flight({ flight, time, layout }) {
  const { at, until, from, to, label, routine, fate } = flight;
  const flown = (time - at) / (until - at);
  const reach = fate === "blocked" ? layout.knot(from, to) : 1;
  const lost = fate !== "arrives" && flown >= Math.min(reach, 1 - LINGER);
  // A little off both ends, so that what sets out together is seen apart.
  const [x, y] = layout.along(from, to, Math.min(calm.matches ? 0.4 : 0.15 + 0.75 * flown, reach));
  const [across, down] = layout.along(from, to, 1).map((end, axis) => Math.sign(end - layout.along(from, to, 0)[axis]));
  const arrow = `${ARROWS[down + 1][across + 1]}\ufe0e`;
  return html`<span class="flight ${routine ? "routine" : ""} ${lost ? "lost" : ""}" data-way="${from}>${to}" style=${{ transform: `translate(calc(${x}cqw - 50%), calc(${y}px - 50%))` }}>
    ${routine ? "" : `${label} ${arrow}`}
  </span>`;
}

export function Legend({ hidden, isAlone, hasTransactions }) {
  return html`<ul class="legend hint">
    ${!isAlone && html`
      <li><span class="slot unsynced">a=1</span> log entry in memory</li>
      <li><span class="slot">a=1</span> on disk</li>
      <li><span class="slot committed">a=1</span> committed</li>`}
    ${hasTransactions && html`
      <li><span class="slot">a=1 ✓</span> with the decision to commit</li>
      <li><span class="slot">end</span> lock or decision removed</li>`}
    ${!hidden.includes("terms") && html`<li><span class="slot">⚑2</span> barrier of term 2</li>`}
    ${!hidden.includes("controller") && html`<li><span class="flight routine"></span> routine message</li>`}
    ${!hidden.includes("leases") && html`<li><i class="lease"></i> lease</li>`}
    <li>Timeline: ${!isAlone && "◆ leader, "}▼ action; idle time is compressed</li>
  </ul>`;
}
