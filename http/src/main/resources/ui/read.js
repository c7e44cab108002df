/** Reads a key from one worker. */

import { html, useEffect, useLayoutEffect, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { Contents } from "./contents.js";
import { OtherDatabase } from "./database.js";
import { Deletion } from "./deletion.js";
import { covers, fromInput, KeyName, keyOf, toInput } from "./names.js";
import { Card, duration, Facts, Failure, Field, Results, TimeLeft, useRequest, WorkerChoice } from "./parts.js";
import { hrefOf, keyHref } from "./route.js";

const PROMISES = {
  local: "Reads the worker's own replica, which may be stale.",
  bounded: "At most 500 ms stale. Reads the worker's replica if it is fresh enough, otherwise the leader.",
  linearizable: "Reads from the leader and sees every acknowledged write.",
};

const NOT_FOUND = 404;
/** The status of a worker that keeps no replica of a key. */
const NO_REPLICA = 421;

/** @param onChanged is told the key that was read or deleted */
export function ReadKey({ db, rights, workers, prefix, written, onChanged }) {
  const [key, setKey] = useState("");
  const [worker, setWorker] = useState("");
  const [consistency, setConsistency] = useState("linearizable");
  const [state, run] = useRequest();
  const [shown, setShown] = useState(null);

  const show = (wantedKey, wantedWorker) =>
    run(async () => {
      setShown(wantedKey);
      const place = await api.locate(db, wantedKey).catch(() => null);
      onChanged(wantedKey);
      const worker = wantedWorker || (consistency === "linearizable" ? "" : anyReplicaOf(place, workers));
      try {
        return { db, answer: await api.read(db, wantedKey, worker, consistency), place };
      } catch (problem) {
        if (problem.status !== NO_REPLICA || !place || !worker) {
          throw problem;
        }
        return { without: worker, place, again: (other) => show(wantedKey, other) };
      }
    });

  const onRemoved = (notice) => {
    onChanged(shown);
    run(async () => ({ notice }));
  };

  useEffect(() => {
    if (written && shown !== null && toInput(written.key) === toInput(shown)) {
      show(shown, worker);
    }
  }, [written]);
  useLayoutEffect(() => void (shown !== null && show(shown, worker)), [db]);

  const submit = (event) => {
    event.preventDefault();
    show(fromInput(key), worker);
  };

  return html`<${Card} title="Read a key" name="read" aside=${html`<a href=${hrefOf("data")}>List all keys</a>`}>
    <form onSubmit=${submit}>
      <${Field} label="Key">
        ${(id) => html`<input id=${id} class="mono" required autocomplete="off" placeholder="${prefix}demo-key"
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
      ${state.problem?.status === NOT_FOUND && html`<${OtherDatabase} db=${db} rights=${rights} name=${shown} />`}
      ${state.value?.answer && html`<${Found} ...${state.value} worker=${worker} onRemoved=${covers(rights.in(db).writes, shown) && onRemoved} />`}
      ${state.value?.without && html`<${Elsewhere} ...${state.value} />`}
      ${state.value?.notice && html`<p class="notice good">${state.value.notice}</p>`}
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

function Found({ db, answer, place, worker, onRemoved }) {
  const [asking, setAsking] = useState(false);
  const key = keyOf(answer);
  useEffect(() => setAsking(false), [answer]);
  return html`<div class="result good">
    <p class="result-title"><a href=${keyHref(db, key)}><code><${KeyName} name=${key} /></code></a></p>
    <${Contents} db=${db} name=${key} version=${answer} />
    <${Facts}
      facts=${[
        ["Database", String(db)],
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
    ${onRemoved &&
    (asking
      ? html`<${Deletion} db=${db} name=${key} revision=${answer.revision} worker=${worker} onDone=${(notice) => (notice ? onRemoved(notice) : setAsking(false))} />`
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
