/** Terms, leases, faults and calls along the pace. Only what is in view is drawn; a slider lies over it. */

import { html, useLayoutEffect, useMemo, useRef } from "/ui/vendor/htm-preact-standalone.js";
import { CONTROLLER, countUpTo, during, NEVER, sceneAt, seconds } from "./film.js";

const LANE = 18;
const NAMES = 62;
const TICK = 110;
const PIXELS_PER_MILLI = 0.009;
const CALL_LANES = 2;
const TONES = { done: "good", refused: "warn", unknown: "warn" };
const STEPS = { ArrowLeft: false, ArrowDown: false, ArrowRight: true, ArrowUp: true };

export function TimeLine({ player, film, time }) {
  const canvas = useRef(null);
  const lanes = useMemo(() => lanesOf(film), [film]);
  const height = (lanes.length + CALL_LANES + 1) * LANE;
  const { pace } = player;
  useLayoutEffect(() => draw(canvas.current, film, lanes, pace, time, player.lesson ? player.seen : film.end));
  const onKey = (event) => {
    if (event.key in STEPS) {
      event.preventDefault();
      player.step(STEPS[event.key]);
    }
  };
  return html`<div class="time-line">
    <canvas ref=${canvas} style=${{ height: `${height}px` }} aria-hidden="true"></canvas>
    <input type="range" aria-label="Timeline" aria-valuetext=${seconds(time)} min="0" max=${Math.ceil(pace.length)} value=${Math.round(pace.positionOf(time))}
      onInput=${({ target }) => player.seek(pace.timeOf(Number(target.value)))} onKeyDown=${onKey} />
  </div>`;
}

/** Frames as stretches with a label each; equal neighbours are one. */
function spansOf(frames, end, look) {
  const spans = frames.map(({ at, scene }) => ({ at, ...look(scene) })).filter((span, n, all) => span.label !== all[n - 1]?.label);
  return spans.map((span, n) => ({ ...span, until: spans[n + 1]?.at ?? end }));
}

function lookOfWorker({ state, copy }, showsTerms) {
  if (state !== "up") {
    return state === "down" ? { label: state, fill: "bad-soft", ink: "bad" } : { label: state, fill: "warn-soft", ink: "warn" };
  }
  if (copy.role === "leader" || copy.role === "elected") {
    return { label: showsTerms ? `◆ leads term ${copy.term}` : "◆ leads", fill: "leader", ink: "on-accent" };
  }
  const label = copy.role === "replica" ? (copy.value ? `a=${copy.value}` : "empty") : copy.role;
  return { label, fill: copy.role === "spare" ? "raised" : "accent-soft", ink: "muted" };
}

function lookOfController({ up, term, leader }, showsTerms) {
  if (!up) {
    return { label: "down", fill: "bad-soft", ink: "bad" };
  }
  return term > 0 && !leader ? { label: "election", fill: "warn-soft", ink: "warn" } : { label: term > 0 && showsTerms ? `term ${term}` : "", fill: "raised", ink: "muted" };
}

function lanesOf(film) {
  const leasesOf = (frames) => spansOf(frames, film.end, ({ copy }) => ({ label: copy.leaseUntil }))
    .filter(({ label }) => label > 0 && label < NEVER)
    .map(({ at, until, label }) => ({ at, until: Math.min(until, label) }));
  const faultsOf = (id) => film.remarks.filter(({ topic, who }) => topic === "fault" && who === id);
  const showsTerms = !film.hidden.includes("terms");
  const lanes = [
    ...Object.entries(film.workers).map(([id, frames]) => ({ name: id, spans: spansOf(frames, film.end, (scene) => lookOfWorker(scene, showsTerms)), leases: leasesOf(frames), faults: faultsOf(id) })),
    { name: "controller", spans: spansOf(film.cluster, film.end, (scene) => lookOfController(scene, showsTerms)), leases: [], faults: faultsOf(CONTROLLER) },
  ];
  return film.hidden.includes("controller") ? lanes.filter(({ name }) => sceneAt(film.cluster, film.end).members.includes(name)) : lanes;
}

/** A pen for a cleared canvas, which knows the colours of the page by their names. */
function penOf(canvas) {
  const [width, height] = [canvas.clientWidth, canvas.clientHeight].map((size) => Math.round(size * devicePixelRatio));
  if (canvas.width !== width || canvas.height !== height) {
    Object.assign(canvas, { width, height });
  }
  const context = canvas.getContext("2d");
  const style = getComputedStyle(canvas);
  const colours = {};
  const dip = (name) => (context.fillStyle = colours[name] ??= style.getPropertyValue(`--${name}`));
  context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  context.clearRect(0, 0, canvas.clientWidth, canvas.clientHeight);
  context.font = "11px system-ui, sans-serif";
  return {
    box(colour, x, y, across, down, opacity = 1) {
      dip(colour);
      context.globalAlpha = opacity;
      context.fillRect(x, y, across, down);
      context.globalAlpha = 1;
    },
    /** Writes the first of the texts that fits. */
    write(colour, x, y, room, ...texts) {
      dip(colour);
      context.fillText(texts.find((text) => context.measureText(text).width <= room) ?? "", x, y + 12);
    },
  };
}

/** The view moves like a scroll bar's: the first moment is at the left end and the last at the right, however long the run. */
function draw(canvas, film, lanes, pace, time, revealed) {
  const width = canvas.clientWidth - NAMES - 2;
  if (width <= 0) {
    return;
  }
  const pen = penOf(canvas);
  const scale = Math.max(PIXELS_PER_MILLI, width / pace.length);
  const origin = pace.positionOf(time) * (1 - width / scale / pace.length);
  const x = (at) => NAMES + Math.max(0, pace.positionOf(Math.min(at, revealed)) - origin) * scale;
  const [from, to] = [pace.timeOf(origin), Math.min(revealed, pace.timeOf(origin + width / scale))];
  const inView = (list) => list.slice(Math.max(0, countUpTo(list, from) - 1), countUpTo(list, to)).filter(({ at, until }) => (until ?? at) >= from);
  const bar = ({ at, until, fill, ink, label }, y) => {
    pen.box(fill, x(at), y, Math.max(2, x(until) - x(at) - 1), LANE - 2);
    pen.write(ink, x(at) + 4, y, x(until) - x(at) - 6, label, label.replace("leads ", ""), label.replace("leads term ", ""));
  };
  lanes.forEach(({ name, spans, leases, faults }, lane) => {
    const y = lane * LANE;
    pen.write("muted", 0, y, NAMES, name);
    inView(spans).forEach((span) => bar(span, y));
    inView(leases).forEach(({ at, until }) => pen.box("good-mark", x(at), y + LANE - 5, x(until) - x(at), 4));
    inView(faults).forEach(({ at }) => pen.write("bad-mark", x(at) - 5, y - 5, LANE, "▼"));
  });
  pen.box("surface", x(time), 0, width, lanes.length * LANE, 0.6);
  pen.write("muted", 0, lanes.length * LANE, NAMES, "calls");
  during(film.calls, from, to).forEach((call) => {
    const number = film.calls.indexOf(call);
    const answer = call.until <= revealed ? call.answer : { text: "…" };
    const { breach } = film.verdict;
    // Nothing is judged after the first wrong answer.
    const tone = !answer.kind ? "accent" : breach?.stuck.includes(number) ? "bad" : call.until > breach?.at ? "muted" : TONES[answer.kind];
    const y = (lanes.length + (number % CALL_LANES)) * LANE;
    const next = film.calls[number + CALL_LANES];
    pen.box(tone, x(call.at), y + LANE - 4, Math.max(2, x(call.until) - x(call.at)), 3);
    pen.write(tone, x(call.at), y - 1, (next?.at <= to ? x(next.at) - 4 : NAMES + width) - x(call.at), `${call.text} → ${answer.text}`, answer.text);
  });
  const bottom = (lanes.length + CALL_LANES) * LANE;
  pen.box("line", NAMES, bottom, width, 1);
  for (let tick = Math.ceil((origin * scale) / TICK - 1e-6) * TICK; tick < origin * scale + width; tick += TICK) {
    const left = NAMES + tick - origin * scale;
    pen.box("line-strong", left, bottom, 1, 5);
    pen.write("muted", left + 3, bottom + 2, NAMES + width - left, seconds(pace.timeOf(tick / scale)));
  }
  pen.box("text", x(time) - 1, 0, 2, bottom, 0.6);
  pen.box("text", x(time) - 5, bottom - 4, 10, 8);
}
