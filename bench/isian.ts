import { type ActDeps, runAct } from '../src/platform/audit/act.ts'
import { createDraft, findDrafts, saveAnswers } from '../src/channels/citizen/form/draft-store.ts'
import { createCode } from '../src/platform/lib/codes/crockford.ts'

const AT_ONCE = 8
const CITIZEN = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

/** A completed proposal that only needs to be sent: the code of its form, its case and the person's name. */
export interface Isian {
  kode: string
  perkara_id: string
  nama: string
}

/** Writes completed forms, each for a different person, in these villages in turn. */
export async function writeForms(
  setara: ActDeps,
  jumlah: number,
  villages: readonly string[] = ['3201011001'],
): Promise<Isian[]> {
  const made: Isian[] = []
  const queue = Array.from({ length: jumlah }, (_, at) => at).values()
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (const at of queue) {
        const kode = createCode()
        await runAct(setara, CITIZEN, async (act) => {
          await createDraft(act, 'usul', kode)
          for (const draft of await findDrafts(act, 'usul', [kode])) {
            await saveAnswers(act, draft, answersOf(at, villages[at % villages.length] ?? ''))
            made.push({ kode, perkara_id: draft.id, nama: nameOf(at) })
          }
        })
      }
    }),
  )
  return made
}

function nameOf(at: number): string {
  return `Warga ${[...String(at)].map((digit) => 'ABCDEFGHIJ'[Number(digit)]).join('')}`
}

/** Another day for each, so that nobody is taken for somebody else. */
function lahirOf(at: number) {
  const born = new Date(Date.UTC(1940, 0, 1 + at))
  const [tahun = '', bulan = '', hari = ''] = born.toISOString().slice(0, 10).split('-')
  return { hari, bulan, tahun, umur: '' }
}

function answersOf(at: number, kode_desa: string) {
  return {
    untuk: { untuk: 'diri' },
    minta: { minta: 'masuk_dtks' },
    tempat: { kode_desa, alamat_jenis: 'tetap', alamat: 'RT 01' },
    nama: { nama_lengkap: nameOf(at) },
    lahir: lahirOf(at),
    kelamin: { kelamin: 'P' },
    punya_nik: { punya_nik: 'belum' },
    bukti: { bukti: 'dua_saksi' },
    ibu: { nama_ibu_kandung: 'Tukiyem' },
    keadaan: { keadaan: 'lantai_tanah,tanpa_jamban' },
    akomodasi: { akomodasi: '' },
    kesulitan: { kesulitan: '', hamil_bulan: '' },
    cara: { cara: '', cerita: '', tersegel: '' },
    kabar: { telepon: '' },
  }
}
