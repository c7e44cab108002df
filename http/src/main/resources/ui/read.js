/** Reads a key from one worker. */

import { html, useEffect, useMemo, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { bytesOf } from "./bytes.js";
import { Elements } from "./elements.js";
import { Card, duration, Facts, Failure, Field, Results, Text, TimeLeft, useRequest, WorkerChoice } from "./parts.js";
import { hrefOf, keyHref } from "./route.js";
import { Value } from "./value.js";

const PROMISES = {
  local: "Reads the worker's own replica, which may be stale.",
  bounded: "At most 500 ms stale. Reads the worker's replica if it is fresh enough, otherwise the leader.",
  linearizable: "Reads from the leader and sees every acknowledged write.",
};

/** The status of a worker that keeps no replica of a key. */
const NO_REPLICA = 421;

/** @param onChanged nothing for somebody who may not delete keys */
export function ReadKey({ workers, prefix, written, onRead, onChanged }) {
  const [key, setKey] = useState("");
  const [worker, setWorker] = useState("");
  const [consistency, setConsistency] = useState("linearizable");
  const [state, run] = useRequest();
  const [shown, setShown] = useState(null);

  const show = (wantedKey, wantedWorker) =>
    run(async () => {
      setShown(wantedKey);
      const place = await api.locate(wantedKey).catch(() => null);
      onRead(wantedKey);
      const worker = wantedWorker || (consistency === "linearizable" ? "" : anyReplicaOf(place, workers));
      try {
        return { answer: await api.read(wantedKey, worker, consistency), place };
      } catch (problem) {
        if (problem.status !== NO_REPLICA || !place || !worker) {
          throw problem;
        }
        return { without: worker, place, again: (other) => show(wantedKey, other) };
      }
    });

  const remove = (wantedKey, revision) =>
    run(async () => {
      await api.remove(wantedKey, worker, revision);
      onChanged(wantedKey);
      return { removed: api.nameOf(wantedKey) };
    });

  useEffect(() => {
    if (written?.key === shown) {
      show(shown, worker);
    }
  }, [written]);

  const submit = (event) => {
    event.preventDefault();
    show(key, worker);
  };

  return html`<${Card} title="Read a key" name="read" aside=${html`<a href=${hrefOf("data")}>List all keys</a>`}>
    <form onSubmit=${submit}>
      <${Field} label="Key">
        ${(id) => html`<input id=${id} class="mono" required autocomplete="off" spellcheck="false" placeholder="${prefix}demo-key"
          value=${key} onInput=${(event) => setKey(event.target.value)} />`}
      <//>
      <div class="row two">
        <${Field} label="From worker">
          ${(id) => html`<${WorkerChoice} id=${id} workers=${workers} value=${worker} onChange=${setWorker} any="any" />`}
        <//>
        <${Field} label="Consistency">
          ${(id) => html`<select id=${id} value=${consistency} onChange=${(event) => setConsistency(event.target.value)}>
            <option value="linearizable">linearizable</option>
            <option value="bounded">bounded</option>
            <option value="local">local</option>
          </select>`}
        <//>
      </div>
      <p class="hint promise">${PROMISES[consistency]}</p>
      <div class="row buttons">
        <button class="primary" disabled=${state.busy}>${state.busy ? "Reading…" : "Read"}</button>
      </div>
    </form>
    <${Results}>
      ${state.problem && html`<${Failure} problem=${state.problem} />`}
      ${state.value?.answer && html`<${Found} ...${state.value} onRemove=${onChanged && remove} />`}
      ${state.value?.without && html`<${Elsewhere} ...${state.value} />`}
      ${state.value?.removed !== undefined && html`<${Removed} ...${state.value} />`}
    <//>
  <//>`;
}

/** A worker that keeps a replica and is up, each in its turn; none when that is not known. */
function anyReplicaOf(place, workers) {
  const holders = workers.filter(
    ({ id, status }) => status === "up" && (place?.primaryId === id || place?.replicaIds.includes(id)),
  );
  return holders.length > 0 ? holders[Math.floor(Math.random() * holders.length)].id : "";
}

function Found({ answer, place, onRemove }) {
  const [asking, setAsking] = useState(false);
  const key = answer.key ?? { keyBase64: answer.keyBase64 };
  const bytes = useMemo(() => bytesOf(answer), [answer]);
  useEffect(() => setAsking(false), [answer]);
  return html`<div class="result good">
    <p class="result-title"><a href=${keyHref(key)}><code><${Text} text=${api.nameOf(key)} /></code></a></p>
    ${answer.collection
      ? html`<${Elements} name=${key} />`
      : html`<${Value} bytes=${bytes} />`}
    <${Facts}
      facts=${[
        ["Served by", html`<b>${answer.servedBy}</b> <${Role} role=${answer.role} />`],
        ["Sent to", answer.asked !== answer.servedBy && answer.asked],
        ["Revision", html`<code>${answer.revision}</code>`],
        ["TTL", answer.expiresAt !== null && html`<${TimeLeft} until=${answer.expiresAt} />`],
        ["Consistency", answer.consistency],
        ["Max staleness", answer.consistency === "bounded" && answer.staleness],
        ["Applied up to", html`<code>${answer.applied}</code>`],
        ["Partition", place && `${place.partition}, leader: ${place.primaryId ?? "none"}`],
        ["Stored as", answer.collection ? api.previewOf(answer) : answer.contentType],
        ["Latency", duration(answer.millis)],
      ].map(([name, value]) => [name, value || null])}
    />
    ${onRemove &&
    (asking
      ? html`<p class="confirm">
          Delete this key from every replica?
          <button type="button" class="danger" onClick=${() => onRemove(key, answer.revision)}>Delete</button>
          <button type="button" onClick=${() => setAsking(false)}>Cancel</button>
        </p>`
      : html`<p class="confirm"><button type="button" class="quiet" onClick=${() => setAsking(true)}>Delete…</button></p>`)}
  </div>`;
}

/** Only some workers keep a key; that another one does not is no failure. */
function Elsewhere({ without, place, again }) {
  const holders = [place.primaryId, ...place.replicaIds].filter(Boolean);
  return html`<div class="result">
    <p class="result-title">${without} has no replica of this key.</p>
    <p class="confirm">
      Read it from
      ${holders.map((id) => html`<button key=${id} type="button" onClick=${() => again(id)}>${id}${id === place.primaryId ? ", the leader" : ""}</button>`)}
    </p>
  </div>`;
}

function Role({ role }) {
  return html`<span class="role ${role}">${role}</span>`;
}

function Removed({ removed }) {
  return html`<div class="result good">
    <p class="result-title">
      <span class="mark" aria-hidden="true">✓</span>Deleted <code><${Text} text=${removed} /></code>
    </p>
  </div>`;
}
