import { CariDesa } from '../../../core/wilayah/village-search.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { WHO_MOVED, type Matter } from '../../../records/perubahan/details.ts'
import type { Answers, GivenAnswer, Question, Reading } from '../../../core/form/journey.ts'
import { readPicked, readTyped } from '../../../core/form/read-fields.ts'

const MAX_LINE = 200
const MOST_NAMED = 3
const MOVERS = WHO_MOVED.filter((one) => one !== 'tidak')

const says = (kolom: string) => (jawaban: Answers) =>
  jawaban['minta']?.['minta'] === 'perubahan' && jawaban['keliru']?.['keliru'] === kolom

/** Who has moved is asked for the old village, whose office has their record, and then for the new one. */
export const isMove = says('pindah')

/**
 * Who corrects an address has named the village of today. They are asked whether they moved, whatever the register
 * says: the question must not tell a stranger where somebody is recorded.
 */
export const MOVE_QUESTIONS: readonly Question[] = [
  {
    nama: 'tujuan',
    kendali: [
      { kendali: 'teks', isian: 'desa_lain' },
      { kendali: 'teks', isian: 'alamat_baru' },
    ],
    isAsked: isMove,
    read: (typed) => join(readVillage(typed, false), readTyped(typed, 'alamat_baru', MAX_LINE)),
  },
  askWho(MOVERS, isMove),
  askWho(WHO_MOVED, says('alamat')),
  {
    nama: 'asal',
    kendali: [{ kendali: 'teks', isian: 'desa_lain' }],
    isAsked: (jawaban) => says('alamat')(jawaban) && MOVERS.some((one) => one === jawaban['ikut']?.['ikut']),
    read: (typed) => readVillage(typed, true),
  },
]

/** What the applicable answers say about a move. */
export function moveOf({ tujuan, asal, ikut: who }: Answers): Matter {
  const ikut = WHO_MOVED.find((one) => one === who?.['ikut'])
  const { kode_desa, desa_lain } = tujuan ?? asal ?? {}
  return {
    ...(ikut && { ikut }),
    ...(who?.['siapa'] && { siapa: who['siapa'] }),
    ...(kode_desa ? { [tujuan ? 'tujuan' : 'asal']: kode_desa } : desa_lain && { desa_lain }),
  }
}

function askWho(pilihan: readonly string[], isAsked: Question['isAsked']): Question {
  return {
    nama: 'ikut',
    kendali: [
      { kendali: 'pilih', isian: 'ikut', pilihan },
      { kendali: 'teks', isian: 'siapa' },
    ],
    isAsked,
    isOutdated: (given) => !pilihan.includes(given['ikut'] ?? ''),
    read: (typed) =>
      typed['ikut'] === 'sebagian' && !typed['siapa']?.trim()
        ? { galat: { siapa: 'siapa' } }
        : join(readPicked(typed, 'ikut', pilihan), readTyped(typed, 'siapa', MAX_LINE)),
  }
}

/**
 * A village by its name, anywhere in the country. Who has written village, district and regency has said all that they
 * can: when that is still no single village, the officer reads their words.
 */
function readVillage(typed: GivenAnswer, isOptional: boolean): Reading {
  const desa_lain = (typed['desa_lain'] ?? '').trim()
  if (desa_lain.length > MAX_LINE) return { galat: { desa_lain: 'panjang' } }
  if (desa_lain === '') return isOptional ? { jawaban: { desa_lain } } : { galat: { desa_lain: 'desaLain' } }
  const { hasil, desa } = new CariDesa(loadWilayah()).find(desa_lain)
  const [only, other] = desa
  if (only && !other && hasil !== 'mirip') return { jawaban: { desa_lain, kode_desa: only.kode } }
  if (desa_lain.split(',').filter((part) => part.trim() !== '').length > 2) return { jawaban: { desa_lain } }
  const named = desa.slice(0, MOST_NAMED).map(({ nama, tempat }) => `${nama}, ${tempat}`)
  return { galat: { desa_lain: only ? { key: 'desaMana', tertulis: named.join('; ') } : 'desaLain' } }
}

function join(one: Reading, other: Reading): Reading {
  if ('galat' in one) return one
  return 'galat' in other ? other : { jawaban: { ...one.jawaban, ...other.jawaban } }
}
