import { LaunchProblem, type Message } from '../../platform/db/launch-problem.ts'

/** One setting: its environment variable, its default, its meaning, and its parser. */
export interface Setting<T> {
  nama: string
  fallback: string
  arti: string
  read(text: string): T
}

export function textSetting(nama: string, fallback: string, arti: string): Setting<string> {
  return { nama, fallback, arti, read: (text) => text }
}

/** An address with one of these schemes (`https:`), or nothing. */
export function addressSetting(nama: string, arti: string, schemes: readonly string[]): Setting<string> {
  return {
    nama,
    fallback: '',
    arti,
    read: (text) => {
      const scheme = URL.parse(text)?.protocol
      if (text === '' || (scheme && schemes.includes(scheme))) return text
      const start = schemes.map((one) => `${one}//`).join(' atau ')
      throw wrong(nama, ['terminal.galat.isiAlamat', { awal: start }])
    },
  }
}

/** The address of a map's tiles on one host, or nothing. */
export function tileSetting(nama: string, arti: string): Setting<string> {
  const read = (text: string) => {
    const placeholders = text
      .match(/\{[^}]*\}/g)
      ?.toSorted()
      .join('')
    const isFit =
      /^https?:\/\/[\w.-]+(:\d+)?\//.test(text) && URL.canParse(text) && placeholders === '{x}{y}{z}'
    if (text === '' || isFit) return text
    throw wrong(nama, [
      'terminal.galat.isiDengan',
      { isian: 'alamat https:// di satu host, yang memuat {z}, {x}, dan {y}' },
    ])
  }
  return { nama, fallback: '', arti, read }
}

export function numberSetting(
  nama: string,
  fallback: number,
  arti: string,
  min: number,
  max: number,
): Setting<number> {
  return {
    nama,
    fallback: String(fallback),
    arti: `${arti} (${min} sampai ${max})`,
    read: (text) => {
      const value = Number(text)
      if (Number.isInteger(value) && value >= min && value <= max) return value
      throw wrong(nama, ['terminal.galat.isiBilangan', { min, max }])
    },
  }
}

export function choiceSetting<const C extends string>(
  nama: string,
  fallback: C,
  arti: string,
  choices: readonly C[],
): Setting<C> {
  return {
    nama,
    fallback,
    arti: `${arti} (${choices.join(', ')})`,
    read: (text) => {
      const value = choices.find((choice) => choice === text)
      if (value !== undefined) return value
      throw wrong(nama, ['terminal.galat.isiDengan', { isian: choices.join(', ') }])
    },
  }
}

// The error does not repeat the value, because it may contain a password.
function wrong(nama: string, langkah: Message): LaunchProblem {
  return new LaunchProblem(['terminal.galat.isiTidakSah', { nama }], langkah)
}
