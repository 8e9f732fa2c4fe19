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
