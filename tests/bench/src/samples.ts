/** Collects the samples of a section, one for each round, into measurements. */
import type { Measurement } from "./section.ts"

interface Series extends Measurement {
  readonly samples: Array<number>
  readonly notes: Set<string>
}

const toMeasurement = ({ notes, ...series }: Series): Measurement => ({
  ...series,
  ...(notes.size > 0 && { note: [...notes].join("; ") })
})

export class Samples {
  readonly #section: string
  readonly #series: Array<Series> = []

  constructor(section: string) {
    this.#section = section
  }

  add(subject: string, what: string, unit: string, sample: number, note?: string): void {
    let series = this.#find(subject, what, unit)
    if (series === undefined) {
      series = { section: this.#section, what, contestant: subject, unit, samples: [], notes: new Set() }
      this.#series.push(series)
    }
    series.samples.push(sample)
    if (note !== undefined) series.notes.add(note)
  }

  /** Adds a time. `undefined` stands for a timeout, and adds the limit with a note. */
  addTime(subject: string, what: string, unit: string, millis: number | undefined, limit: number): void {
    const note = millis === undefined ? `not within ${limit / 1_000} s: the limit stands for it` : undefined
    this.add(subject, what, unit, millis ?? limit, note)
  }

  of(subject: string, what: string, unit: string): Measurement | undefined {
    const found = this.#find(subject, what, unit)
    return found && toMeasurement(found)
  }

  get measurements(): ReadonlyArray<Measurement> {
    return this.#series.map(toMeasurement)
  }

  #find(subject: string, what: string, unit: string): Series | undefined {
    return this.#series.find((one) => one.contestant === subject && one.what === what && one.unit === unit)
  }
}

/** The remark for a ratio in which a limit stands for a timeout. */
export const limitRemark = (...measurements: ReadonlyArray<Measurement | undefined>): string =>
  measurements.some((one) => one?.note !== undefined) ? "; a limit stands for what took longer" : ""
