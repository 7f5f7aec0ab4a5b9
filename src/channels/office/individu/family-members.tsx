import type { VNode } from 'preact'
import type { KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import { OfficeCard } from '../../../platform/web/office/card.tsx'
import { ListRow, RowList } from '../../../platform/web/office/row.tsx'
import { ageOn } from '../../../core/penduduk/age.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import type { Member } from '../../../records/individu/public.ts'
import { type Aid, formatShortProgram } from '../../../administration/loket/family-aid.ts'
import { findInsuranceState } from './fact-tiles.ts'
import { personHref } from './person-page.tsx'
import { JoinedCells } from './summary-parts.tsx'

interface Props {
  members: readonly Member[]
  aid: Aid
  keperluan: KeperluanOrang
  today: string
}

/** Each member leads to their own page, under the same purpose. */
export function FamilyMembers({ members, aid, keperluan, today }: Props): VNode {
  const jumlah = members.filter(({ terdaftar_sejak }) => terdaftar_sejak !== null).length
  const semua = members.length
  const listing = (
    <span class={jumlah === semua ? 'tag good' : 'tag info'}>
      {jumlah > 0
        ? say('keluarga.sebagian_terdaftar', { jumlah, semua })
        : say('lihat_individu.belum_terdaftar')}
    </span>
  )
  return (
    <OfficeCard title={say('keluarga.jumlah', { jumlah: semua })} aside={semua > 0 && listing} id="anggota">
      <RowList>
        {members.map((member) => (
          <ListRow
            href={personHref(member.individu_id, keperluan)}
            title={<Marked text={shownName(member.fakta)} />}
            hint={<JoinedCells cells={describeMember(member, today)} />}
            end={<MemberTags member={member} aid={aid} isLeftOut={jumlah > 0 && !member.terdaftar_sejak} />}
          />
        ))}
      </RowList>
    </OfficeCard>
  )
}

function describeMember(
  { fakta: { tanggal_lahir, nik }, hubungan_keluarga }: Member,
  today: string,
): string[] {
  return [
    tellHubungan(hubungan_keluarga),
    tanggal_lahir ? say('keluarga.umur', { umur: ageOn(today, tanggal_lahir) }) : say('keluarga.tanpa_umur'),
    nik ? say('keluarga.nik', { nik }) : say('keluarga.tanpa_nik'),
  ]
}

/** The aid that is the member's own. `isLeftOut`: others of the family are listed. */
function MemberTags({ member, aid, isLeftOut }: { member: Member; aid: Aid; isLeftOut: boolean }): VNode {
  const state = findInsuranceState(member, aid)
  const own = aid.receives
    .filter(({ program, status, tanggal_sumber }) => program !== 'PBI' && status === 'ikut' && tanggal_sumber)
    .filter(({ individu_id }) => member.records.includes(individu_id ?? ''))
  return (
    <>
      {state === 'ikut' && <span class="tag good">PBI</span>}{' '}
      {state !== 'ikut' && state !== 'tak_tercatat' && (
        <span class="tag warn">PBI: {say(`keluarga.jaminan.${state}`)}</span>
      )}{' '}
      {[...new Set(own.map(({ program }) => program))].map((program) => (
        <span class="tag good">
          <Marked text={formatShortProgram(program)} />
        </span>
      ))}{' '}
      {isLeftOut && <span class="tag info">{say('lihat_individu.belum_terdaftar')}</span>}
    </>
  )
}
