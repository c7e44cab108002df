/** Removes from a lesson's recordings the concepts that the lesson does not need. */

import { SECOND_PARTITION } from "./film.js";

/**
 * @typedef {{ at: number, scene: any }} Frame
 * @typedef {{ at: number, from: string, to: string, label: string, routine: boolean }} Flight
 * @typedef {{ at: number, who: string, text: string, rule: string }} Remark
 * @typedef {{ workers: Record<string, Frame[]>, flights: Flight[], remarks: Remark[] }} Film
 * @typedef {{ beside: string, films: Film[], detail: { hidden: string[], revealedAt: number } }} Run
 */

/** @type {Record<string, RegExp>} what a message or a remark says if it is about a concept */
const MENTIONS = {
  terms: /\b(terms?|barrier|fence[sd]?|log ends)\b/,
  leases: /\blease\b|^granted$/,
  controller: /\bcontroller\b/i,
};

/**
 * @param {Film} film
 * @param {string[]} hidden
 * @param {number} from nothing is told about the time before
 */
function simplifiedFilm(film, hidden, from) {
  const [terms, leases, controller] = ["terms", "leases", "controller"].map((concept) => hidden.includes(concept));
  const isHidden = (/** @type {string} */ text) => hidden.some((concept) => MENTIONS[concept].test(text));
  // Without the barriers, the indexes of the remaining entries would have gaps.
  const plain = (/** @type {string} */ text) =>
    terms ? text.replace(/#\d+ \((.*?)\)/, "$1").replace(/^ack #\d+/, "ack").replace(/^lead term \d+/, "lead").replace(/ (for|in) term \d+([.:])/, "$2") : text;
  const frameOf = (/** @type {Frame} */ { at, scene }) => {
    const log = scene.copy.log.filter((/** @type {{ text: string }} */ entry) => !terms || entry.text !== "barrier");
    return { at, scene: { ...scene, copy: { ...scene.copy, log, ...(leases && { leaseUntil: 0, holdsBack: false }) } } };
  };
  return {
    ...film,
    hidden,
    workers: Object.fromEntries(Object.entries(film.workers).map(([id, frames]) => [id, frames.map(frameOf)])),
    flights: film.flights
      .filter(({ at, from: sender, to }) => at >= from && !(controller && [sender, to].includes("c1")))
      .map((flight) => ({ ...flight, label: plain(flight.label), routine: flight.routine || isHidden(plain(flight.label)) })),
    remarks: film.remarks.map((remark) => ({ ...remark, text: plain(remark.text) })).filter(({ at, text }) => at >= from && !isHidden(text)),
  };
}

/** @param {Run} run */
export function simplified(run) {
  const { hidden, revealedAt } = run.detail;
  const films = run.films.map((film, side) => ({
    ...simplifiedFilm(film, hidden, side === 0 && revealedAt > 0 ? revealedAt : -Infinity),
    key: side > 0 && run.beside === SECOND_PARTITION ? "z" : "a",
  }));
  return { ...run, films };
}
