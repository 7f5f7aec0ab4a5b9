import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { NEIGHBOURS } from '../individu/case-team.ts'
import { lookUnknown } from '../individu/look-unknown.ts'
import { findPerson } from '../individu/open-person.ts'
import { FACTS, tellFact, tellSource } from '../individu/tell-facts.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { openIndividu } from '../../core/penduduk/open-individu.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { findCatatan } from '../../core/perkara/catatan.ts'
import type { Cell, LookCase, Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { openWish, type Wish, type Perubahan } from './details.ts'
import { isFakta, type KolomPerubahan, wordsOfKolom } from './kolom.ts'
import { findTwins } from './settle-perubahan.ts'
import { perubahan } from './steps.ts'

const PURPOSE: Keperluan = 'perubahan'
const OTHERS = { keluarga: 'Anggota keluarga', lainnya: 'Hal lain' } as const

function nameOf(kolom: KolomPerubahan): string {
  return isFakta(kolom) ? FACTS[kolom] : OTHERS[kolom]
}

/** What is wrong, what is right and what shows it, beside what the register says and since when. */
export const lookPerubahan: LookCase = async (act, perkara, wilayah) => {
  const { kolom } = perkara.rinci as Perubahan
  const { individu_id, perkara_id } = perkara
  const said = await openWish(act, perkara_id)
  const words = wordsOfKolom(kolom)
  const nilai = words?.map((text) => ({ value: text, text }))
  const asked = await lookAsked(act, perkara, kolom, said)
  if (individu_id === null) {
    const { section, choices } = await lookUnknown(act, perkara, said, PURPOSE)
    return {
      ...{ title: said.nama_lengkap, sections: [asked, section] },
      choices: { ...choices, ...(nilai && { nilai }) },
    }
  }
  // a protected person is sealed from the village office too, whatever it had written down before
  if (NEIGHBOURS.includes(act.actor.peran)) await findPerson(act, individu_id)
  const fakta = await openIndividu(act, individu_id, PURPOSE, perkara.perkara_id)
  const tell = (name: keyof typeof FACTS) =>
    tellFact(name, fakta, (kode) => wilayah.path(kode).slice(-2).toReversed().join(', '))
  const now: Cell[][] = isFakta(kolom)
    ? [[nameOf(kolom), { text: tell(kolom), tag: 'sekarang', tone: 'info' }]]
    : []
  const who = (['nama_lengkap', 'tanggal_lahir', 'nik', 'kode_desa', 'telepon'] as const)
    .filter((name) => name !== kolom)
    .map((name) => [FACTS[name], tell(name)])
  const source = [['Menurut', `${tellSource(fakta.sumber)}, ${formatTanggal(fakta.tanggal_sumber)}`]]
  return {
    title: fakta.nama_lengkap,
    sections: [asked, { title: 'Yang tercatat', rows: [...now, ...who, ...source] }],
    ...(nilai && { choices: { nilai } }),
  }
}

async function lookAsked(
  act: Act,
  perkara: Perkara,
  kolom: KolomPerubahan,
  said: Wish & { hasil: string | null },
): Promise<Section> {
  const twins = await findTwins(act, perkara)
  const notes = await findCatatan(act, perubahan, perkara)
  return {
    title: 'Yang diminta',
    rows: [
      ['Yang keliru', nameOf(kolom)],
      ['Yang benar', said.benar || 'dikosongkan: data ini seharusnya tidak ada'],
      ['Yang tertulis, menurut orangnya', said.salah || 'tidak disebut'],
      ['Buktinya', said.bukti || 'belum ada'],
      ...notes.map(({ isi }) => ['Keterangan tambahan', isi]),
      ...(said.hasil === null ? [] : [['Sesudah diperbaiki', said.hasil]]),
      ...twins.map((id): Cell[] => [
        'Permintaan lain yang sama dan masih terbuka',
        { text: kodeOf(id), href: `/petugas/kasus/${id}` },
      ]),
    ],
  }
}
