/** Shows the changes of keys as they happen, the newest first. */

import { Component, html, useEffect, useLayoutEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { follow } from "./follow.js";
import { clockTime, dateTime } from "./format.js";
import { fromInput, KeyName, keyOf } from "./names.js";
import { Card, Failure, Field, onListKeys, Text } from "./parts.js";

/** So many changes are kept and shown; older ones make room. */
const MOST_SHOWN = 200;
/** What arrives is drawn at most so often. */
const DRAW_MILLIS = 100;

/** What is kept of a change: its value only as far as it is shown. */
function rowOf(change, number) {
  return {
    number,
    event: change.event,
    key: keyOf(change),
    preview: change.event === "put" ? api.previewOf(change) : null,
    revision: change.revision,
    timeMillis: change.timeMillis,
  };
}

/** The rows, gathered so that many changes are drawn together. */
function useRows() {
  const [rows, setRows] = useState({ shown: [], seen: 0 });
  const gathered = useRef({ rows: [], number: 0, seen: 0, timer: null });
  const draw = () => {
    const { rows: fresh, seen } = gathered.current;
    gathered.current.rows = [];
    gathered.current.timer = null;
    setRows((before) => ({ shown: [...fresh.reverse(), ...before.shown].slice(0, MOST_SHOWN), seen }));
  };
  const add = (make, isChange) => {
    const all = gathered.current;
    all.rows.push(make(all.number++));
    all.seen += isChange ? 1 : 0;
    if (all.rows.length > MOST_SHOWN) {
      all.rows.shift();
    }
    all.timer ??= setTimeout(draw, DRAW_MILLIS);
  };
  const clear = () => {
    clearTimeout(gathered.current.timer);
    gathered.current = { rows: [], number: gathered.current.number, seen: 0, timer: null };
    setRows({ shown: [], seen: 0 });
  };
  return { ...rows, add, clear };
}

/** @param first the prefix that is proposed */
export function Watch({ db, first, onOpen }) {
  const [prefix, setPrefix] = useState(first);
  const [state, setState] = useState({ phase: "stopped" });
  const { shown, seen, add, clear } = useRows();
  const end = useRef(null);
  const running = !["stopped", "failed"].includes(state.phase);

  const stop = () => {
    end.current?.();
    end.current = null;
    setState({ phase: "stopped" });
  };
  useEffect(() => () => end.current?.(), []);
  useEffect(() => void (running || setPrefix(first)), [first]);

  const start = () => {
    end.current?.();
    clear();
    end.current = follow(db, fromInput(prefix), {
      onChange: (change) => add((number) => rowOf(change, number), true),
      onMissed: (detail) => add((number) => ({ number, event: "missed", detail }), false),
      onState: setState,
    });
  };
  useLayoutEffect(() => (running ? start() : clear()), [db]);
  const submit = (event) => {
    event.preventDefault();
    (running ? stop : start)();
  };

  return html`<${Card} title="Watch" name="watch">
    <form class="row" onSubmit=${submit}>
      <${Field} label="Prefix">
        ${(id) => html`<input id=${id} class="mono" autocomplete="off" placeholder="all keys"
          readonly=${running} value=${prefix} onInput=${(event) => setPrefix(event.target.value)} />`}
      <//>
      <button class=${running ? "" : "primary"}>${running ? "Stop" : "Start"}</button>
    </form>
    <p class="hint watch-state" role="status">${wordsOf(state, db, prefix)}</p>
    ${state.phase === "failed" && html`<${Failure} problem=${state.problem} />`}
    ${running && shown.length === 0 && html`<p class="empty">No changes yet.</p>`}
    ${shown.length > 0 &&
    html`<ol class="changes" aria-label="Changes, newest first; use the arrow keys to navigate" onKeyDown=${onListKeys}>
        ${shown.map((row, at) => html`<${Change} key=${row.number} row=${row} first=${at === 0} onOpen=${onOpen} />`)}
      </ol>
      <p class="hint">
        ${seen.toLocaleString()} ${seen === 1 ? "change" : "changes"} received${seen > shown.length && `, showing the last ${shown.length}`}.
      </p>`}
  <//>`;
}

/** Where a watch stands, in a sentence. */
function wordsOf({ phase, worker, notServed, problem, millis, goesOn }, db, prefix) {
  switch (phase) {
    case "asking":
      return "Connecting…";
    case "watching":
      return (
        `Watching ${prefix ? `keys with prefix ${prefix}` : "all keys"} in database ${db}${worker ? ` through ${worker}` : ""}.` +
        (notServed > 0 ? ` ${notServed} ${notServed === 1 ? "partition" : "partitions"} currently unavailable.` : "")
      );
    case "waiting":
      return `${problem?.detail || "The connection was closed."} Retrying in ${millis / 1_000} s${goesOn ? " from the last position" : ""}.`;
    case "failed":
      return "The watch failed.";
    default:
      return "Shows puts, deletes and expirations as they happen.";
  }
}

/** A change, or the place where some were missed; neither changes once it is there, but others come before it. */
class Change extends Component {
  shouldComponentUpdate(next) {
    return next.row !== this.props.row || next.first !== this.props.first;
  }

  render({ row, first, onOpen }) {
    if (row.event === "missed") {
      return html`<li class="missed">
        <b>Changes were missed here.</b> The watch restarted. ${row.detail}
      </li>`;
    }
    const when = new Date(row.timeMillis);
    return html`<li>
      <span class="event ${row.event}">${row.event}</span>
      <button type="button" class="key mono" tabindex=${first ? 0 : -1} onClick=${() => onOpen(row.key)}><${KeyName} name=${row.key} /></button>
      <span class="preview mono"><${Text} text=${row.preview ?? ""} /></span>
      <code class="revision">${row.revision}</code>
      <time datetime=${when.toISOString()} title=${dateTime(when.getTime())}>${clockTime(when.getTime())}</time>
    </li>`;
  }
}
