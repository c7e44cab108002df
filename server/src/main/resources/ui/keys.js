/** Lists keys by what they begin with, a page at a time. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { Card, Failure, Field, onListKeys, Text, TimeLeft, WorkerChoice } from "./parts.js";

const PAGE = 50;
const TYPING_MILLIS = 250;
/** After a list that failed. */
const AGAIN_MILLIS = 2_000;
/** So many pages back can be gone; from further on, to the first one. */
const MOST_PAGES_BACK = 1_000;

const FIRST = { cursor: null, before: 0 };

/** @param first the prefix that is listed to begin with */
export function Keys({ workers, first, changes, onOpen }) {
  const [prefix, setPrefix] = useState(first);
  const [worker, setWorker] = useState("");
  const [trail, setTrail] = useState([FIRST]);
  const [asked, setAsked] = useState(0);
  const known = workers.length > 0;
  const here = trail[trail.length - 1];
  const { list, problem } = usePage({ prefix, worker, here, known, again: changes + asked });

  const anew = (change, value) => {
    change(value);
    setTrail([FIRST]);
  };
  const next = () => {
    const further = [...trail, { cursor: list.cursor, before: here.before + list.items.length }];
    setTrail(further.length > MOST_PAGES_BACK ? [FIRST, ...further.slice(2)] : further);
  };
  const refresh = html`<button type="button" class="quiet" onClick=${() => setAsked((count) => count + 1)}>Refresh</button>`;

  return html`<${Card} title="Keys" name="keys" aside=${refresh}>
    <div class="row two" role="search">
      <${Field} label="Prefix">
        ${(id) => html`<input id=${id} class="mono" type="search" autocomplete="off" spellcheck="false" placeholder="all keys"
          value=${prefix} onInput=${(event) => anew(setPrefix, event.target.value)} />`}
      <//>
      <${Field} label="Stored on">
        ${(id) => html`<${WorkerChoice} id=${id} workers=${workers} value=${worker}
          onChange=${(value) => anew(setWorker, value)} any="all workers" />`}
      <//>
    </div>
    ${worker && html`<p class="hint">Keys in the replicas on ${worker}, sorted.</p>`}
    ${problem && html`<${Failure} problem=${problem} />`}
    ${list && !problem && html`<${Found} list=${list} prefix=${prefix} onOpen=${(key) => onOpen(key, worker)} />`}
    ${list && html`<${Pages} list=${list} trail=${trail} onBack=${() => setTrail(trail.slice(0, -1))} onNext=${next} />`}
    ${!worker && list?.items.length > 0 && html`<${Count} prefix=${prefix} />`}
  <//>`;
}

/** The page of keys that begins where the trail has come to; typing is waited for. */
function usePage({ prefix, worker, here, known, again }) {
  const [state, setState] = useState({ list: null, problem: null });
  const typed = useRef(prefix);
  useEffect(() => {
    if (!known) {
      return undefined;
    }
    let current = true;
    let timer;
    const load = async () => {
      const answer = await ask(prefix, worker, here.cursor);
      if (current) {
        setState((before) => ({ ...before, ...answer }));
        timer = answer.problem?.retryable ? setTimeout(load, AGAIN_MILLIS) : undefined;
      }
    };
    timer = setTimeout(load, typed.current === prefix ? 0 : TYPING_MILLIS);
    typed.current = prefix;
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [prefix, worker, here, known, again]);
  return state;
}

async function ask(prefix, worker, cursor) {
  try {
    const list = worker ? await api.keysOf(worker, prefix, cursor, PAGE) : await api.list(prefix, cursor, PAGE);
    return { list, problem: null };
  } catch (problem) {
    return api.isRefusal(problem) ? { list: null, problem } : { problem };
  }
}

function Found({ list, prefix, onOpen }) {
  if (list.items.length === 0) {
    return html`<p class="empty">${prefix ? "No keys have this prefix." : "There are no keys yet."}</p>`;
  }
  return html`<ul class="keylist" aria-label="Matching keys; use the arrow keys to navigate" onKeyDown=${onListKeys}>
    ${list.items.map(
      (item, at) => html`<li key=${api.nameOf(item.key)}>
        <button type="button" class="key mono" tabindex=${at === 0 ? 0 : -1} onClick=${() => onOpen(item.key)}><${Text} text=${api.nameOf(item.key)} /></button>
        ${item.revision &&
        html`<p class="about">
          ${item.collection && html`<span class="summary">${api.previewOf(item)}</span>`}
          ${item.expiresAt !== null && html`<${TimeLeft} until=${item.expiresAt} />`}
          <code class="revision">${item.revision}</code>
        </p>`}
      </li>`,
    )}
  </ul>`;
}

function Pages({ list, trail, onBack, onNext }) {
  const { before } = trail[trail.length - 1];
  const count = list.items.length;
  const shown = count > 0 ? `Keys ${(before + 1).toLocaleString()} to ${(before + count).toLocaleString()}` : "";
  const hasPages = trail.length > 1 || list.cursor;
  return html`<nav class="pages" aria-label="Pages of keys">
    ${hasPages && html`<button type="button" disabled=${trail.length === 1} onClick=${onBack}>Previous</button>`}
    <p class="hint" role="status">${shown}</p>
    ${hasPages && html`<button type="button" disabled=${!list.cursor} onClick=${onNext}>Next</button>`}
  </nav>`;
}

/** How many keys there are; asked for by whoever wants to know, as all of them are gone through. */
function Count({ prefix }) {
  const [words, setWords] = useState(null);
  useEffect(() => setWords(null), [prefix]);
  const count = async () => {
    setWords("Counting…");
    try {
      const all = await api.count(prefix);
      setWords(`${all.toLocaleString()} ${all === 1 ? "key" : "keys"} in total.`);
    } catch (problem) {
      setWords(problem.detail || problem.title);
    }
  };
  return html`<p class="hint count" role="status">
    ${words ?? html`<button type="button" class="quiet" onClick=${count}>Count all</button>`}
  </p>`;
}
