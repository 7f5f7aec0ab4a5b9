import { Type } from 'typebox'
import { NEEDS, readNeeds } from '../../../core/form/need-question.ts'
import { findNeeds, recordNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { About } from '../../../core/perkara/look.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { NEIGHBOURS } from '../../../platform/db/protection.ts'
import { readPhoneNumber } from '../../../platform/lib/fields/phone-number.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findPerson, openPerson } from '../open-person.ts'
import { lookAkomodasi } from './look-akomodasi.ts'

/**
 * Stores how somebody wants to be met, as she has told this officer. It replaces her record. The village does not read the
 * whole record, so it only adds to it, and a supporter whom it names waits for the social office.
 */
export const recordAkomodasi = defineOfficeAct('individu', 'recordAkomodasi', {
  correction: 'again',
  oleh: ['operator_desa', 'petugas_lapangan', 'verifikator'],
  about: lookForm,
  fields: {
    individu_id: Uuid,
    akomodasi: Type.Optional(Type.Array(Type.Enum([...NEEDS]))),
    catatan_akomodasi: Type.Optional(Type.String({ maxLength: 200 })),
    nama_pendukung: Type.Optional(Type.String({ maxLength: 100 })),
    telepon_pendukung: Type.Optional(Type.String({ maxLength: 40 })),
    desa_boleh_tahu: Type.Optional(Type.Enum(['ya', 'tidak'])),
  },
  async run(act, input) {
    const { individu_id, kode_kabkota } = await findPerson(act, input.individu_id)
    const isVillage = NEIGHBOURS.includes(act.actor.peran)
    const named = readSupporter(input.nama_pendukung?.trim() ?? '', input.telepon_pendukung?.trim() ?? '')
    await recordNeeds(act, [
      {
        akomodasi_id: input.peristiwa_id,
        individu_id,
        kode_kabkota,
        perkara_id: null,
        taraf: isVillage ? 'tambah' : 'tetap',
        needs: readNeeds([...(input.akomodasi ?? []), named ? 'pendamping' : '']),
        note: input.catatan_akomodasi?.trim() ?? '',
        supporter: named && { ...named, isConfirmed: !isVillage },
        isShared: isVillage || input.desa_boleh_tahu === 'ya',
        confirmedOn: isVillage ? null : todayOf(act),
      },
    ])
  },
})

function readSupporter(nama: string, typed: string): { nama: string; telepon: string | null } | null {
  const telepon = readPhoneNumber(typed)
  if (typed !== '' && telepon === null)
    throw new Problem('masukan.tidak_sah', {}, undefined, { telepon_pendukung: 'galat.pattern' })
  if (typed !== '' && nama === '')
    throw new Problem('masukan.tidak_sah', {}, undefined, { nama_pendukung: 'galat.required' })
  return nama === '' ? null : { nama, telepon }
}

/** The form begins with her record. A supporter who was only asked for is not filled in, so that saving confirms nobody unasked. */
async function lookForm(act: Act, typed: Readonly<Record<string, unknown>>): Promise<About | null> {
  const id = String(typed['individu_id'])
  if (!isUuidText(id)) return null
  const { individu_id } = await openPerson(act, id, 'dilayani')
  const title = shownName(await findFakta(act, individu_id))
  const known = await findNeeds(act, [individu_id])
  const isVillage = NEIGHBOURS.includes(act.actor.peran)
  // saving ends what her cases have asked too, so the officer must see it
  const cases = isVillage ? [] : known.entries(individu_id).flatMap(({ perkara_id }) => perkara_id ?? [])
  const page = {
    title,
    sections: await lookAkomodasi(act, individu_id, cases),
    beside: [],
    links: [],
    presets: [],
    back: { href: `/petugas/individu/${individu_id}?keperluan=dilayani`, text: title },
  }
  if (isVillage) return { ...page, values: {}, chosen: { individu_id, desa_boleh_tahu: 'ya' } }
  const { needs, note, supporter, isShared } = known.of(individu_id, cases)
  const confirmed = supporter?.isConfirmed ? supporter : null
  const values = {
    akomodasi: needs,
    catatan_akomodasi: note,
    nama_pendukung: confirmed?.nama ?? '',
    telepon_pendukung: confirmed?.telepon ?? '',
    desa_boleh_tahu: isShared ? 'ya' : '',
  }
  // a form that comes back with an error has what was typed, and an unticked box must stay so
  return { ...page, values: 'peristiwa_id' in typed ? {} : values, chosen: { individu_id } }
}
