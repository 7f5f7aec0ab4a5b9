import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { countAidKnowledge, findAidLists } from '../../../core/kepesertaan/aid-lists.ts'
import type { MenuLink } from '../../../core/perkara/office/pages.ts'
import type { Filter } from '../../../measures/bnba/filter.ts'
import { hrefOf } from '../../../measures/bnba/pages/address.ts'
import { listAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { MAIN_PROGRAMS } from '../../../measures/bnba/aid-basis.ts'
import { countBnba } from '../../../measures/bnba/totals.ts'
import { findText } from '../../../platform/lib/words/words.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { listLocalActs } from '../../../benefits/anggaran/pages/local-part.tsx'
import { findUntypedCases } from '../../../benefits/verifikasi/public.ts'
import { findUsulanRequests } from '../../../intake/usulan/public.ts'

/** One of the five things that a village's register does, with its state in words. */
export interface VillageStep {
  title: string
  state: string
  button: MenuLink
}

const DECILES = ['1', '2', '3', '4', '5', '6', '7', '8', '9', '10']

/** Counted at each view, which a village is small enough for. */
export async function readVillageSteps(act: Act, kode_desa: string): Promise<VillageStep[]> {
  const filterOf = (unit: Filter['unit'], conditions: Filter['conditions'] = {}): Filter => {
    return { unit, conditions, wilayah: kode_desa, dilindungi: false }
  }
  const count = async (filter: Filter): Promise<number> => (await countBnba(act, filter, {})).total
  const [orang, keluarga] = [await count(filterOf('individu')), await count(filterOf('keluarga'))]
  const desil = await count(filterOf('keluarga', { desil: DECILES }))
  const lists = await findAidLists(act, kode_desa, MAIN_PROGRAMS)
  const unlisted = MAIN_PROGRAMS.filter((one) => countAidKnowledge(lists, one, [kode_desa]).desa === 0)
  const program = unlisted.map((one) => findText(bahasaShown(), `saya.nama.${one}`)).join(', ')
  const unaided = filterOf('keluarga', { desil: ['1', '2'], bantuan: ['tidak'] })
  const isCountable = desil > 0 && unlisted.length < MAIN_PROGRAMS.length
  const missed = isCountable
    ? [
        say('register_desa.terlewat.kata', { jumlah: await count(unaided) }),
        program && say('register_desa.terlewat.sebagian', { program }),
      ]
    : [say('register_desa.terlewat.kurang')]
  return [
    describeStep(
      'penduduk',
      [say('register_desa.penduduk.kata', { orang, keluarga })],
      '/petugas/impor?isi=penduduk',
    ),
    describeStep(
      'desil',
      [say('register_desa.desil.kata', { desil }), program && say('register_desa.desil.kurang', { program })],
      '/petugas/impor',
    ),
    describeStep('terlewat', missed, hrefOf(unaided)),
    await readBltStep(act, kode_desa),
    describeStep(
      'usulan',
      [say('register_desa.usulan.kata', await countProposals(act, kode_desa))],
      '/petugas/cari',
    ),
  ]
}

function describeStep(name: string, sentences: readonly string[], href: string): VillageStep {
  const button = { href, text: say(`register_desa.${name}.tombol`) }
  return { title: say(`register_desa.${name}`), state: sentences.join(' ').trim(), button }
}

async function readBltStep(act: Act, kode_desa: string): Promise<VillageStep> {
  const own = await listAnggaran(act, kode_desa.slice(0, 4), sql`kode_desa = ${kode_desa}`)
  const newest = own.findLast(({ mulai }) => mulai.startsWith(periodeOf(act.now).slice(0, 4)))
  if (newest) {
    const state = say('register_desa.blt.kata', {
      nama: newest.nama,
      state: newest.ditetapkan ? 'sah' : 'draf',
    })
    return describeStep('blt', [state], `/petugas/program/${newest.program}`)
  }
  const [preset] = listLocalActs(act)
  const button = { href: preset?.href ?? '/petugas/program', text: say('register_desa.blt.buat') }
  return { title: say('register_desa.blt'), state: say('register_desa.blt.kurang'), button }
}

/** Sick people whose request waits to be typed. Their tasks may stand behind those of a whole meeting. */
export async function countSickRequests(act: Act, kode_desa: string): Promise<number> {
  const untyped = (await findUntypedCases(act, kode_desa)).map(({ perkara_id }) => perkara_id)
  return [...(await findUsulanRequests(act, untyped)).values()].filter(({ isSick }) => isSick).length
}

async function countProposals({ tx }: Act, kode_desa: string): Promise<Record<string, number>> {
  const { rows } = await sql<Record<string, number>>`
    select count(distinct individu_id) filter (where status in ('diajukan', 'daftar_awal'))::int as musyawarah,
      count(distinct individu_id) filter (where status = 'daftar_akhir')::int as ketik,
      count(distinct individu_id) filter (where status = 'diketik')::int as diketik
    from perkara where kode_kabkota = ${kode_desa.slice(0, 4)} and kode_desa = ${kode_desa} and jenis = 'usulan'`.execute(
    tx,
  )
  return rows[0] ?? {}
}
