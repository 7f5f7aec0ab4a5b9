import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { NEIGHBOURS } from '../individu/case-team.ts'
import { KRITERIA_WORDS } from '../individu/look-hunian.ts'
import { lookUnknown } from '../individu/look-unknown.ts'
import { findPerson, findRecord } from '../individu/open-person.ts'
import { FACTS, tellFact, tellSource } from '../individu/tell-facts.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { phrase } from '../../platform/lib/language.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import type { Cell, Look, LookCase, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { type OpenedWish, openWish, type Perubahan, type Wish } from './details.ts'
import { isFakta, type KolomLaporan, type KolomPerubahan, wordsOfKolom } from './kolom.ts'
import { findHolder, lookMatter, suggestMove } from './look-matter.ts'
import { findTwins } from './settle-perubahan.ts'
import { perubahan } from './steps.ts'

const PURPOSE: Keperluan = 'perubahan'
const OTHERS: Readonly<Record<KolomLaporan, string>> = {
  pindah: 'Pindah rumah',
  keluarga: 'Anggota keluarga',
  desil: 'Desil',
  pembayaran: 'Uang bantuan tidak sampai',
  nik_dipakai: 'NIK dipakai orang lain',
  ditandai: 'Keliru ditandai',
  hapus: 'Minta datanya dihapus',
  lainnya: 'Hal lain',
}
const ALONG: Readonly<Record<NonNullable<Wish['ikut']>, string>> = {
  tidak: 'tidak ada yang pindah',
  sendiri: 'orangnya saja',
  sekeluarga: 'seluruh keluarga',
  sebagian: 'sebagian keluarga',
}

function lookErased(): Look {
  const rows = [[phrase('Data orang ini tidak bisa dibaca lagi, juga oleh petugas.')]]
  return { sections: [{ title: phrase('Sudah dihapus'), rows }] }
}

function nameOf(kolom: KolomPerubahan): string {
  return phrase(isFakta(kolom) ? FACTS[kolom] : OTHERS[kolom])
}

/** What is wrong, what is right and what shows it, beside what the register says and since when. */
export const lookPerubahan: LookCase = async (act, perkara, wilayah) => {
  if (perkara.status === 'dihapus') return lookErased()
  const { kolom } = perkara.rinci as Perubahan
  const said = await openWish(act, perkara.perkara_id)
  const nilai = wordsOfKolom(kolom)?.map((text) => ({ value: text, text: phrase(text) }))
  const holder = perkara.jalur.endsWith('_khusus') ? await findHolder(act, perkara, said.nik) : null
  const asked = await lookAsked(act, perkara, said, [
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
    sections: [asked, ...found.sections],
    choices: { ...found.choices, ...(typed && { nilai: typed }) },
    values: perkara.jalur === 'pindah_khusus' ? suggestMove(act, perkara, said) : {},
  }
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
  // a protected person is sealed from the village office too, whatever it had written down before
  if (NEIGHBOURS.includes(act.actor.peran)) await findPerson(act, individu_id)
  const fakta = await openIndividu(act, individu_id, PURPOSE, perkara.perkara_id)
  const tell = (name: keyof typeof FACTS) =>
    tellFact(name, fakta, (kode) => wilayah.path(kode).slice(-2).toReversed().join(', '))
  const now: Cell[][] = isFakta(kolom)
    ? [[nameOf(kolom), { text: tell(kolom), tag: phrase('sekarang'), tone: 'info' }]]
    : []
  const who = (['nama_lengkap', 'tanggal_lahir', 'nik', 'kode_desa', 'telepon'] as const)
    .filter((name) => name !== kolom)
    .map((name) => [phrase(FACTS[name]), tell(name)])
  const source = [[phrase('Menurut'), `${tellSource(fakta.sumber)}, ${formatTanggal(fakta.tanggal_sumber)}`]]
  const recorded = { title: phrase('Yang tercatat'), rows: [...now, ...who, ...source] }
  if (['desa', 'langsung', 'khusus'].includes(perkara.jalur))
    return { title: fakta.nama_lengkap, sections: [recorded] }
  const matter = await lookMatter(act, perkara, await findRecord(act, individu_id))
  return { ...matter, title: fakta.nama_lengkap, sections: [recorded, ...matter.sections] }
}

/** What was said beside the right value. */
function tellMatter(said: Wish, wilayah: WilayahList): Cell[][] {
  const { tujuan, asal, desa_lain, ikut, siapa, keadaan, telepon } = said
  const nameVillage = (kode: string | undefined) => kode && wilayah.path(kode).toReversed().join(', ')
  const rows = [
    [phrase('Tinggal sekarang di'), nameVillage(tujuan) ?? desa_lain],
    [phrase('Sebelumnya di'), nameVillage(asal) ?? (tujuan && desa_lain)],
    [phrase('Yang pindah'), ikut && [phrase(ALONG[ikut]), siapa].filter(Boolean).join(': ')],
    [phrase('Keadaannya, menurut orangnya'), keadaan?.map((kode) => phrase(KRITERIA_WORDS[kode])).join('\n')],
    [phrase('Telepon, menurut orangnya'), telepon],
  ] as const
  return rows.flatMap(([name, value]) => (value ? [[name, value]] : []))
}

function tellHolder({ nik }: Wish, holder: Holder): Cell[][] {
  if (!nik || holder === null) return []
  const cell: Cell =
    holder === 'elsewhere'
      ? { text: phrase('orang di kabupaten atau kota lain'), href: '/petugas/individu' }
      : { text: holder.text, href: `/petugas/individu/${holder.value}` }
  return [[phrase('NIK {nik} tercatat pada', { nik }), cell]]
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
    ? [phrase('Yang benar'), said.benar || phrase('dikosongkan: data ini seharusnya tidak ada')]
    : [
        kolom === 'pindah' ? phrase('Alamat baru') : phrase('Kata orangnya'),
        said.benar || phrase('tidak disebut'),
      ]
  const isTold = !isFakta(kolom) && !said.isReadBack
  return {
    title: phrase('Yang diminta'),
    rows: [
      [phrase('Yang keliru'), nameOf(kolom)],
      right,
      ...more,
      [phrase('Yang tertulis, menurut orangnya'), said.salah || phrase('tidak disebut')],
      [phrase('Buktinya'), said.bukti || phrase('belum ada')],
      ...notes.map(({ isi }) => [phrase('Keterangan tambahan'), isi]),
      ...(said.hasil === null
        ? []
        : [[isTold ? phrase('Jawaban petugas') : phrase('Sesudah diperbaiki'), said.hasil]]),
      ...twins.map((id): Cell[] => [
        phrase('Permintaan lain yang sama dan masih terbuka'),
        { text: kodeOf(id), href: `/petugas/kasus/${id}` },
      ]),
    ],
  }
}
