import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { lookUnknown } from '../../core/perkara/look-unknown.ts'
import { type FactName, findRecord, tellFact, tellSource } from '../individu/public.ts'
import { say, sayCode } from '../../platform/lib/language.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { isSentByOutsider } from '../../core/perkara/citizen/outsider-tickets.ts'
import { NEIGHBOURS } from '../../platform/db/protection.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import type { Cell, Look, LookCase, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { type OpenedWish, openWish, type Perubahan, type Wish } from './details.ts'
import { isFakta, type KolomPerubahan, wordsOfKolom } from './kolom.ts'
import { lookHandover } from './kuasa-perubahan.ts'
import { findHolder, lookMatter, suggestMove } from './look-matter.ts'
import { findTwins } from './settle-perubahan.ts'
import { perubahan } from './steps.ts'
import { shownName } from '../../core/penduduk/individu.ts'

const PURPOSE: Keperluan = 'perubahan'

function nameOf(kolom: KolomPerubahan): string {
  return isFakta(kolom) ? say(`nama_fakta.${kolom}`) : say(`kolom.${kolom}`)
}

/** What is wrong, what is right and what shows it, beside what the register says and since when. */
export const lookPerubahan: LookCase = async (act, perkara, wilayah) => {
  const { kolom } = perkara.rinci as Perubahan
  const said = await openForReader(act, perkara)
  const nilai = wordsOfKolom(kolom)?.map((text) => ({ value: text, text: sayCode(text) }))
  const holder = perkara.jalur.endsWith('_khusus') ? await findHolder(act, perkara, said.nik) : null
  const asked = await lookAsked(act, perkara, said, [
    ...(await lookHandover(act, perkara, said.cara_diminta)),
    ...tellMatter(said, wilayah),
    ...tellHolder(said, holder),
  ])
  const found =
    perkara.individu_id === null
      ? await lookStranger(act, perkara, said, holder)
      : await lookKnown(act, perkara, perkara.individu_id, wilayah)
  // what is no single fact is read from the register, so nobody types its value
  const typed = isFakta(kolom) ? nilai : []
  return {
    ...found,
    sections: [{ ...asked, lead: 'matter' }, ...found.sections],
    choices: { ...found.choices, ...(typed && { nilai: typed }) },
    values: perkara.jalur === 'pindah_khusus' ? suggestMove(act, perkara, said) : {},
  }
}

/** The village reads what an outsider asks to correct, but neither his number nor how he knows. */
async function openForReader(act: Act, perkara: Perkara): Promise<OpenedWish> {
  const said = await openWish(act, perkara.perkara_id)
  if (!NEIGHBOURS.includes(act.actor.peran) || !(await isSentByOutsider(act, perkara))) return said
  return { ...said, telepon: '', bukti: say('lihat_perubahan.hanya_verifikator') }
}

type Holder = Awaited<ReturnType<typeof findHolder>>

async function lookStranger(act: Act, perkara: Perkara, said: Wish, holder: Holder): Promise<Look> {
  const kode_desa = said.asal?.startsWith(perkara.kode_kabkota) ? said.asal : perkara.kode_desa
  const { section, choices } = await lookUnknown(act, { ...perkara, kode_desa }, said, PURPOSE)
  const byNik = holder === null || holder === 'elsewhere' ? [] : [holder]
  const others = choices.individu_id.filter(({ value }) => value !== byNik[0]?.value)
  return { title: said.nama_lengkap, sections: [section], choices: { individu_id: [...others, ...byNik] } }
}

async function lookKnown(
  act: Act,
  perkara: Perkara,
  individu_id: string,
  wilayah: WilayahList,
): Promise<Look> {
  const { kolom } = perkara.rinci as Perubahan
  const fakta = await openIndividu(act, individu_id, PURPOSE, perkara.perkara_id)
  const tell = (name: FactName) =>
    tellFact(name, fakta, (kode) => wilayah.path(kode).slice(-2).toReversed().join(', '))
  const now: Cell[][] = isFakta(kolom)
    ? [[nameOf(kolom), { text: tell(kolom), tag: say('lihat_perubahan.sekarang'), tone: 'info' }]]
    : []
  const who = (['nama_lengkap', 'tanggal_lahir', 'nik', 'kode_desa', 'telepon'] as const)
    .filter((name) => name !== kolom)
    .map((name) => [say(`nama_fakta.${name}`), tell(name)])
  const source = [
    [say('label.menurut'), `${tellSource(fakta.sumber)}, ${formatTanggal(fakta.tanggal_sumber)}`],
  ]
  const recorded = { title: say('lihat_perubahan.yang_tercatat'), rows: [...now, ...who, ...source] }
  if (['desa', 'langsung', 'khusus'].includes(perkara.jalur))
    return { title: shownName(fakta), sections: [recorded] }
  const matter = await lookMatter(act, perkara, await findRecord(act, individu_id))
  return { ...matter, title: shownName(fakta), sections: [recorded, ...matter.sections] }
}

/** What was said beside the right value. */
function tellMatter(said: Wish, wilayah: WilayahList): Cell[][] {
  const { tujuan, asal, desa_lain, ikut, siapa, keadaan, telepon } = said
  const nameVillage = (kode: string | undefined) => kode && wilayah.path(kode).toReversed().join(', ')
  const rows = [
    [say('lihat_perubahan.tinggal_sekarang_di'), nameVillage(tujuan) ?? desa_lain],
    [say('lihat_perubahan.sebelumnya_di'), nameVillage(asal) ?? (tujuan && desa_lain)],
    [
      say('lihat_perubahan.yang_pindah'),
      ikut && [say(`yang_pindah.${ikut}`), siapa].filter(Boolean).join(': '),
    ],
    [
      say('lihat_perubahan.keadaannya_menurut_orangnya'),
      keadaan?.map((kode) => say(`isi_kolom.${kode}`)).join('\n'),
    ],
    [say('lihat_perubahan.telepon_menurut_orangnya'), telepon],
  ] as const
  return rows.flatMap(([name, value]) => (value ? [[name, value]] : []))
}

function tellHolder({ nik }: Wish, holder: Holder): Cell[][] {
  if (!nik || holder === null) return []
  const cell: Cell =
    holder === 'elsewhere'
      ? { text: say('lihat_perubahan.orang_luar'), href: '/petugas/individu' }
      : { text: holder.text, href: `/petugas/individu/${holder.value}` }
  return [[say('lihat_perubahan.pemegang_nik', { nik }), cell]]
}

async function lookAsked(
  act: Act,
  perkara: Perkara,
  said: OpenedWish,
  more: readonly Cell[][],
): Promise<Section> {
  const { kolom } = perkara.rinci as Perubahan
  const twins = await findTwins(act, perkara)
  const notes = await findCatatan(act, perubahan, perkara)
  const right = isFakta(kolom)
    ? [say('lihat_perubahan.yang_benar'), said.benar || say('lihat_perubahan.dikosongkan')]
    : [
        kolom === 'pindah' ? say('lihat_perubahan.alamat_baru') : say('lihat_perubahan.kata_orangnya'),
        said.benar || say('sebutan.tidak_disebut'),
      ]
  const isTold = !isFakta(kolom) && !said.isReadBack
  return {
    title: say('label.yang_diminta'),
    rows: [
      [say('lihat_perubahan.yang_keliru'), nameOf(kolom)],
      right,
      ...more,
      [say('lihat_perubahan.yang_tertulis'), said.salah || say('sebutan.tidak_disebut')],
      [say('lihat_perubahan.buktinya'), said.bukti || say('sebutan.belum_ada')],
      ...notes.map(({ isi }) => [say('label.keterangan_tambahan'), isi]),
      ...(said.hasil === null
        ? []
        : [
            [
              isTold ? say('lihat_perubahan.jawaban_petugas') : say('lihat_perubahan.sesudah_diperbaiki'),
              said.hasil,
            ],
          ]),
      ...twins.map((id): Cell[] => [
        say('lihat_perubahan.permintaan_sama'),
        { text: kodeOf(id), href: `/petugas/kasus/${id}` },
      ]),
    ],
  }
}
