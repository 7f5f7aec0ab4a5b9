import { formatRupiah } from '../../../benefits/pembayaran/public.ts'
import { findKuasa } from '../../../core/kepesertaan/payee/kuasa.ts'
import { tellDesil } from '../../../core/penduduk/desil.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFakta, openIndividu } from '../../../core/penduduk/open-individu.ts'
import type { Card } from '../../../core/perkara/approval/card.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import {
  findCovered,
  findFamily,
  findFamilyRank,
  findPerson,
  findRecordBulk,
  isRequestUnasked,
  mayOpen,
  type Person,
} from '../../../records/individu/public.ts'

type Input = Readonly<Record<string, unknown>>

/** The `changes` of a request's card, for one of its two officers. */
export type ReadChanges = (act: Act, isi: Input, wilayah: WilayahList) => Promise<Card['rows']>

interface Change {
  /** What holds before and after, or only after. */
  cells: readonly string[]
  /** The others for whom it changes too. */
  along?: readonly string[]
}

/** For the acts about one person, by their name. */
export const PERSON_CHANGES: Readonly<Record<string, ReadChanges>> = {
  recordPindahKeluar: forPerson(async (act, person, isi, wilayah) => ({
    cells: [wilayah.nama(person.kode_kabkota), wilayah.nama(String(isi['kode_kabkota_tujuan']))],
    along: isi['sekeluarga'] ? await findRelatives(act, person) : [],
  })),
  recordPindahMasuk: forPerson(async (act, person, isi, wilayah) => ({
    cells: [wilayah.nama(String(isi['kode_kabkota_asal'])), wilayah.nama(person.kode_kabkota)],
    along: isi['sekeluarga'] ? await findRelatives(act, person) : [],
  })),
  unsealIndividu: forPerson(async (act, person, isi) => {
    const covered = person.isSealed ? await findRecordBulk(act, await findCovered(act, person, isi)) : []
    return {
      cells: [say('berubah.tampil')],
      along: covered.flatMap(({ individu_id, isSealed }) => (isSealed ? individu_id : [])),
    }
  }),
  rankKeluarga: forPerson(async (act, person, isi) => {
    const { rank } = await findFamilyRank(act, person)
    const deciles = [(rank && tellDesil(rank)) || say('sebutan.belum_ada'), String(isi['desil'])]
    return {
      cells: deciles.map((desil) => say('berubah.desil', { desil })),
      along: await findRelatives(act, person),
    }
  }),
  recordKuasa: forPerson(async (act, { individu_id, kode_kabkota }, isi) => {
    const held = (await findKuasa(act, { kode_kabkota, individuIds: [individu_id] })).get(individu_id)
    const before = held?.isLapsed ? undefined : held
    const after = await formatHandover(act, String(isi['cara_terima']), isi['wakil_id'])
    const usul = await findUsul(act, String(isi['peristiwa_id']))
    const waits = usul !== null && (await isRequestUnasked(act, usul))
    return {
      cells: [
        await formatHandover(act, before?.cara_terima ?? 'sendiri', before?.wakil?.individu_id),
        waits ? `${after} (${say('kuasa.ditunda')})` : after,
      ],
    }
  }),
  grantBantuan: forPerson(async (_act, _person, isi) => ({
    cells: [say('berubah.sekali', { nilai: formatRupiah(Number(isi['nilai_bantuan'])) })],
  })),
}

function forPerson(
  read: (act: Act, person: Person, isi: Input, wilayah: WilayahList) => Promise<Change>,
): ReadChanges {
  return async (act, isi, wilayah) => {
    const person = await findPerson(act, String(isi['individu_id']))
    const { cells, along = [] } = await read(act, person, isi, wilayah)
    // the card's first row has recorded that this name was read
    const names = [
      shownName(await findFakta(act, person.individu_id)),
      ...(await readNames(act, along, person.isSealed)),
    ]
    return names.map((nama) => [nama, ...cells])
  }
}

async function findRelatives(act: Act, person: Person): Promise<string[]> {
  return (await findFamily(act, person)).map(({ individu_id }) => individu_id)
}

/** Of somebody whom the reader may not open, only the card of another protected person says that they exist. */
async function readNames(act: Act, ids: readonly string[], mayHint = false): Promise<string[]> {
  const names: string[] = []
  for (const one of await findRecordBulk(act, ids))
    if (await mayOpen(act, one)) names.push(shownName(await openIndividu(act, one.individu_id, 'keluarga')))
    else if (mayHint) names.push(say('catatan_bantuan.tanpa_nama'))
  return names
}

async function formatHandover(act: Act, cara: string, wakil_id: unknown): Promise<string> {
  const wakil = typeof wakil_id === 'string' ? await readNames(act, [wakil_id]) : []
  return [say(cara === 'sendiri' ? 'berubah.sendiri' : `cara_terima.${cara}`), ...wakil].join(': ')
}
