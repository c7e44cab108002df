/** Small parts that several sections of the page share. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";

const SECOND_MILLIS = 1_000;
const UNITS = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", SECOND_MILLIS],
];

const FORBIDDEN = 403;

let lastId = 0;

/** An id for an element that another one names. */
export function useId() {
  return useState(() => `id${++lastId}`)[0];
}

/** Characters that are not seen, or that change how others are seen; line breaks and joiners of letters apart. */
const UNSEEN = /((?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}])/u;
const UNSEEN_IN_LINES = /((?![\u200c\u200d\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}])/u;
const SHORT = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };
/** Further escapes are not highlighted, because a browser needs a minute to lay out 30,000 elements in one paragraph. */
const MAX_MARKED = 500;

/** A text that others wrote: what could deceive the eye in it is shown as in a program's source. */
export function Text({ text, lines }) {
  const pieces = String(text).split(lines ? UNSEEN_IN_LINES : UNSEEN).map((piece, at) => (at % 2 === 0 ? piece : sourceOf(piece)));
  const marked = pieces.splice(0, 2 * MAX_MARKED).map((piece, at) => (at % 2 === 0 ? piece : html`<i class="unseen">${piece}</i>`));
  return html`<bdi class="text">${marked}${pieces.join("")}</bdi>`;
}

function sourceOf(unseen) {
  return SHORT[unseen] ?? `\\u${unseen.codePointAt(0).toString(16).padStart(4, "0")}`;
}

/** For a list of keys, which is one stop of the tab key: the arrows go on from there. */
export function onListKeys(event) {
  const keys = [...event.currentTarget.querySelectorAll(".key")];
  const steps = { ArrowDown: 1, ArrowUp: -1, Home: -keys.length, End: keys.length };
  if (event.key in steps) {
    event.preventDefault();
    const at = keys.indexOf(document.activeElement) + steps[event.key];
    keys[Math.min(Math.max(at, 0), keys.length - 1)].focus();
  }
}

/** A section with its heading. */
export function Card({ title, aside, children, name }) {
  const id = useId();
  return html`<section class="card ${name ?? ""}" aria-labelledby=${id}>
    <div class="card-head">
      <h2 id=${id}>${title}</h2>
      ${aside}
    </div>
    ${children}
  </section>`;
}

/** A table that scrolls sideways on a narrow screen. The children are its rows. */
export function Table({ label, columns, children }) {
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}>
    <table>
      <thead><tr>${columns.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
      <tbody>${children}</tbody>
    </table>
  </div>`;
}

/** A labelled control; the control is made by the caller, who gives it the id. */
export function Field({ label, hint, children }) {
  const id = useId();
  return html`<div class="field">
    <label for=${id}>${label}</label>
    ${children(id)}
    ${hint && html`<p class="hint">${hint}</p>`}
  </div>`;
}

/** A choice of workers. */
export function WorkerChoice({ id, workers, value, onChange, any }) {
  return html`<select id=${id} value=${value} onChange=${(event) => onChange(event.target.value)}>
    <option value="">${any}</option>
    ${workers.map(
      (worker) => html`<option key=${worker.id} value=${worker.id} selected=${worker.id === value}>
        ${worker.id}${worker.status === "up" ? "" : ` (${worker.status})`}
      </option>`,
    )}
  </select>`;
}

const OUTCOMES = {
  unknown: "The write may or may not have been applied. Read the key to find out.",
  applied: "The write was applied.",
};

/** What went wrong, and what became of the request; that something is not for somebody is no fault. */
export function Failure({ problem }) {
  if (problem.status === FORBIDDEN) {
    return html`<p class="hint refused">${problem.detail}</p>`;
  }
  const outcome = OUTCOMES[problem.outcome];
  return html`<div class="result bad">
    <p class="result-title"><span class="mark" aria-hidden="true">!</span>${problem.title ?? "The request failed"}</p>
    <p>${problem.detail ?? problem.message}</p>
    ${outcome && html`<p class="hint">${outcome}</p>`}
  </div>`;
}

/** Where results appear; what appears in it is read out. */
export function Results({ children }) {
  return html`<div class="results" role="status" aria-live="polite">${children}</div>`;
}

/** Facts as names and values; those without a value are left out. */
export function Facts({ facts }) {
  return html`<dl class="facts">
    ${facts
      .filter(([, value]) => value !== null && value !== undefined && value !== "")
      .map(([name, value]) => html`<div key=${name}><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}

/** Runs a request and keeps what came of it until the next one begins; only the last one counts. */
export function useRequest() {
  const [state, setState] = useState({ busy: false });
  const last = useRef(0);
  const run = async (request) => {
    const number = ++last.current;
    const finish = (outcome) => number === last.current && setState({ busy: false, ...outcome });
    setState({ busy: true });
    try {
      finish({ value: await request() });
    } catch (problem) {
      finish({ problem });
    }
  };
  return [state, run];
}

/** How long is left until a moment of the clock here, counted down; a reader of the screen is not told each second. */
export function TimeLeft({ until }) {
  const [, setTicks] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTicks((ticks) => ticks + 1), SECOND_MILLIS);
    return () => clearInterval(timer);
  }, [until]);
  const millis = until - Date.now();
  return html`<span class="left ${millis > 0 ? "" : "over"}" aria-live="off">${millis > 0 ? `${span(millis)} left` : "expired"}</span>`;
}

/** A span of time in its greatest unit, of which there are then at least two. */
export function span(millis) {
  const [unit, length] = UNITS.find(([, unitMillis]) => millis >= 2 * unitMillis) ?? UNITS[UNITS.length - 1];
  return `${Math.max(1, Math.round(millis / length))} ${unit}`;
}

/** A duration for people. */
export function duration(millis) {
  return millis < 10 ? `${millis.toFixed(1)} ms` : `${Math.round(millis)} ms`;
}
