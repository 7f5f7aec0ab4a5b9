import { Value } from 'typebox/value'
import { say, showIn } from '../../../platform/lib/language.ts'
import { OfficeIcon } from '../../../platform/web/office/office-icon.tsx'
import { familyHref } from '../../../core/penduduk/keluarga/family-href.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { FamilyReceipt, type FamilyTickets } from '../../../records/individu/public.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import type { Frame } from '../frame/frame.tsx'
import { Sections } from '../../../core/perkara/sections.tsx'
import { formatProgram } from '../../../administration/loket/family-aid.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'
import { VILLAGE_REQUESTS } from '../../../intake/usulan/public.ts'

/** The tickets that an act has handed to a family; null for the result of any other act. */
export function findFamilyReceipt([first]: readonly Verdict[]): FamilyTickets | null {
  const hasil = first?.hasil
  return Value.Check(FamilyReceipt, hasil) && hasil.length > 0 ? hasil : null
}

/** One sheet for the family to take home. It is Indonesian whatever the officer reads. */
export function showReceipt(act: Act, frame: Frame, tickets: FamilyTickets): Shown {
  const sheet = showIn('id', () => writeSheet(act, frame, tickets))
  const body = (
    <>
      <p class="note good screen" role="status">
        {say('tanda_terima.cetak')}
      </p>
      {tickets.some(({ tanpa_musyawarah }) => tanpa_musyawarah) && (
        <p class="note warn screen">{say('permintaan_desa.ketik_segera')}</p>
      )}
      <p class="row screen">
        <button type="button" class="button" data-print hidden>
          <OfficeIcon name="printer" />
          {say('tanda_terima.tombol')}
        </button>
        <a class="button quiet" href={familyHref(tickets[0]?.individu_id ?? '', 'dilayani')}>
          {say('tanda_terima.keluarga')}
        </a>
      </p>
      <div lang="id">
        <h1>{sheet.title}</h1>
        {frame.post && <p>{frame.place}</p>}
        <p>{sheet.received}</p>
        <h2>{sheet.key}</h2>
        <Sections sections={[sheet.tickets]} />
        {sheet.notes.map((text) => (
          <p>{text}</p>
        ))}
      </div>
    </>
  )
  return { title: say('tanda_terima'), body }
}

function writeSheet(act: Act, { officer }: Frame, tickets: FamilyTickets) {
  const isVillage = officer.peran === 'operator_desa'
  const tanggal = formatTanggal(tickets[0]?.tanggal ?? '')
  const isInsurance = tickets.every(({ program }) => program === 'PBI')
  const hasMeeting = isVillage && !tickets.some(({ tersegel }) => tersegel)
  const next = hasMeeting ? 'tanda_terima.lalu_desa' : 'tanda_terima.lalu_dinas'
  const request = isVillageRegister(act) && VILLAGE_REQUESTS.find((one) => one === tickets[0]?.program)
  const rows = tickets.map(({ nama_lengkap, program }) => [
    nama_lengkap,
    program === 'DTKS'
      ? say('tanda_terima.daftar')
      : request
        ? say(`permintaan_desa.${request}`)
        : formatProgram(program),
  ])
  return {
    title: say('tanda_terima'),
    received: say(isVillage ? 'tanda_terima.di_desa' : 'tanda_terima.di_dinas', { tanggal }),
    key: `${say('tiket')} ${tickets[0]?.tiket}, ${say('pin')} ${tickets[0]?.pin ?? ''}`,
    tickets: {
      title: say('tanda_terima.isi'),
      columns: [say('kolom.nama'), say('jenis.usulan')],
      rows,
    },
    notes: [
      ...(request
        ? formatRequestNotes(request, tickets)
        : [say(isInsurance ? 'tanda_terima.lalu_pbi' : next)]),
      say('tanda_terima.cara'),
      say('tanda_terima.gratis'),
    ],
  }
}

/** The village only records such a request. */
function formatRequestNotes(request: string, tickets: FamilyTickets): string[] {
  const ways = new Set(tickets.map(({ tanpa_musyawarah }) => (tanpa_musyawarah ? 'langsung' : 'musyawarah')))
  return [
    say(`permintaan_desa.${request}.belum`),
    ...[...ways].map((way) => say(`permintaan_desa.lalu.${way}`)),
  ]
}
