/** Where the copies of a key are: its leader and followers among the workers, and what each of them has. */

import { html, useEffect, useRef, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { fromInput, toInput } from "./names.js";
import { Card, Failure, Text } from "./parts.js";

const TYPING_MILLIS = 200;
/** In a larger cluster only the workers with a copy are shown. */
const MOST_WORKERS = 12;
const REFUSALS = { 403: "permission denied", 404: "no such key", 421: "no replica yet", 503: "unreachable", 504: "timed out" };

/** @param wanted the key that was last written or opened elsewhere on the page */
export function Copies({ db, workers, partitions, prefix, wanted }) {
  const [key, setKey] = useState("");
  const [{ place, problem }, setFound] = useState({});
  const [answers, setAnswers] = useState({});
  const round = useRef(0);
  const now = partitions?.[place?.partition];

  const look = async () => {
    const mine = ++round.current;
    const found = key === "" ? {} : await api.locate(db, fromInput(key)).then((located) => ({ place: located }), (failed) => ({ problem: failed }));
    if (mine !== round.current) {
      return;
    }
    setFound(found);
    setAnswers({});
    holdersOf(found.place).forEach(async (id) => {
      const answer = await api.read(db, fromInput(key), id, "local").catch((failed) => ({ problem: failed }));
      setAnswers((before) => (mine === round.current ? { ...before, [id]: answer } : before));
    });
  };
  useEffect(() => setKey((typed) => (wanted ? toInput(wanted.key) : typed)), [wanted]);
  useEffect(() => {
    const timer = setTimeout(look, TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [db, key, wanted, now?.term, now?.leader, now?.state]);

  const submit = (event) => {
    event.preventDefault();
    look();
  };
  const holders = holdersOf(place);
  const roleOf = (id) => (id === place?.primaryId ? "leader" : holders.includes(id) ? "follower" : null);
  return html`<${Card} title="Replicas of a key" name="copies" aside=${html`<p class="hint" role="status">${summaryOf(place, Object.values(answers))}</p>`}>
    <form class="row" onSubmit=${submit}>
      <input class="mono" aria-label="Key" required autocomplete="off" placeholder="${prefix}demo-key"
        value=${key} onInput=${(event) => setKey(event.target.value)} />
      <button>Read all</button>
    </form>
    ${problem && html`<${Failure} problem=${problem} />`}
    <ul>
      ${workers.filter(({ id }) => workers.length <= MOST_WORKERS || holders.includes(id)).map(({ id, status }) => html`<li key=${id} class=${roleOf(id) ? `is-${roleOf(id)}` : ""}>
        <p><b>${id}</b> ${roleOf(id) && html`<span class="role ${roleOf(id)}">${roleOf(id)}</span>`} ${status !== "up" && html`<span class="status ${status}">${status}</span>`}</p>
        <p class="preview">${roleOf(id) ? html`<${Answer} answer=${answers[id]} />` : place && "no replica"}</p>
      </li>`)}
    </ul>
  <//>`;
}

const holdersOf = (place) => (place ? [place.primaryId, ...place.replicaIds].filter(Boolean) : []);

function summaryOf(place, answers) {
  if (!place) {
    return "Enter a key to see which workers store it.";
  }
  const told = answers.filter(({ revision, problem }) => revision || problem?.status === 404).map(({ revision }) => revision);
  const verdict = new Set(told).size > 1 ? "The replicas differ: one is catching up." : told.length > 1 ? `${told.length} replicas agree.` : "";
  return `Partition ${place.partition}, leader: ${place.primaryId ?? "none"}. ${verdict}`;
}

function Answer({ answer }) {
  if (!answer || answer.problem) {
    return answer ? (REFUSALS[answer.problem.status] ?? answer.problem.title) : "reading…";
  }
  return html`<code title="Revision">${answer.revision}</code> <b class="mono"><${Text} text=${api.previewOf(answer)} /></b>`;
}
