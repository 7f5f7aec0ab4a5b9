import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import {
  listApprovalWork,
  supervisorOf,
  WAITING_PAGE,
} from '../../../src/core/perkara/approval/approval-work.ts'
import type { Approval } from '../../../src/core/perkara/approval/requests.ts'
import { ACTS } from '../../../src/main/assembly/features.ts'
import { findWords } from '../../../src/platform/lib/language.ts'
import { LIST_CHANGES } from '../../../src/channels/office/forms/list-changes.ts'
import { findFaktaBulk } from '../../../src/core/penduduk/open-individu.ts'
import type { clientOf, Signed } from '../office-client.ts'
import { textOf } from '../pages/visitor.ts'
import { act, actor, type OfficerName, type Regency } from '../regency.ts'
import { isOfficer, playerOf } from './walk.ts'
import { RULE_CHANGES } from '../../../src/channels/office/forms/rule-changes.ts'

interface Office {
  regency: Regency
  ask: ReturnType<typeof clientOf>
}

/** Who is the second officer where both have one role. */
const COLLEAGUES: Readonly<Record<string, OfficerName>> = { pusdatin: 'joko', admin_kabkota: 'nani' }

export function secondOf(first: string | undefined, peran: string): OfficerName {
  return (first === peran && COLLEAGUES[peran]) || playerOf(peran)
}

function openDoors({ regency, ask }: Office, { declared, first, second: [peran] }: Approval, sent: object) {
  assert.ok(isOfficer(peran))
  const proposer = playerOf(first[0] ?? '')
  const nama = secondOf(first[0], peran)
  const other = declared.approval?.confirmedBy
  const confirming = ACTS.find(({ tindakan }) => tindakan === other?.tindakan) ?? declared
  const post = async (who: Parameters<typeof ask>[0], path: string, body: object): Promise<string> => {
    const answer = await ask(who, 'POST', `/api/v1/${path}`, body)
    return answer.statusCode === 200 ? 'ok' : answer.json().code
  }
  const answerOf = (peristiwa_id: string) =>
    other
      ? { peristiwa_id, [other.field]: peristiwa_id, dasar: 'SK 1/2026' }
      : { ...(declared.approval && sent), peristiwa_id }
  const second = `${nama}.${peran}` as const
  return {
    proposer,
    second,
    propose: (peristiwa_id: string, change = {}) =>
      post(proposer, `${declared.noun}/${declared.tindakan}`, { ...sent, ...change, peristiwa_id }),
    confirm: (id: string, change = {}) =>
      post(second, `${confirming.noun}/${confirming.tindakan}`, { ...answerOf(id), ...change }),
    /** As an account that no door signs in. */
    confirmAs: (id: string, account: object) =>
      act(regency, { ...actor(nama, peran), ...account }, (own) => confirming.call(own, answerOf(id))),
    end: (who: Parameters<typeof ask>[0], usul_id: string) =>
      post(who, 'usul_tindakan/refuseUsul', {
        peristiwa_id: randomUUID(),
        usul_id,
        sebab_penolakan: `Keliru ${usul_id}`,
      }),
    async countWork(): Promise<number[]> {
      const work = listApprovalWork(ACTS).find(
        ({ name }) => name === `persetujuan_${declared.countedBy ? 'tahap' : peran}`,
      )
      const owned = await act(regency, actor(nama, peran), async (own) => work?.waiting(own, 'owner'))
      const heard = await act(regency, playerOf(supervisorOf(peran)), async (own) =>
        work?.waiting(own, 'supervisor'),
      )
      return [owned, heard].map((items) => (Array.isArray(items) ? items.length : -1))
    },
  }
}

/** The acts whose card has no row for each person, by the reason. */
const WITHOUT_CHANGES: Readonly<Record<string, string>> = {
  'it sets a rule for a region or a programme, which the card names':
    'recordWindowDecree recordIzinMusyawarah recordKuotaDecree publishDaerah recordAngkaDaerah publishProgram decideDaftar acceptSelisih',
  'it changes no payee or amount, and the card names its files with their sum':
    'withdrawPerintah reassignPerintah',
  'its list is made only on approval': 'proposeDaerah recordDaerah determineMonth correctMonth',
  'its own rows name whom or what it is about':
    'openDarurat decideSusulan decideSusulanBulk resolveTemuan appointAdmin recoverPetugas recordMitra renewKunciMitra releaseSalinan',
}

/** The second officer reads who is concerned and what changes for each: on the card, or in a file's preview before signing. */
async function assertChanges(
  { regency, ask }: Office,
  { declared }: Approval,
  second: Signed,
  id: string,
): Promise<void> {
  const { tindakan, preview } = declared
  const { body } = await ask(second, 'GET', WAITING_PAGE)
  const card = new RegExp(` id="${id}">(.*?)</form>`, 's').exec(body)?.[1] ?? assert.fail('no card')
  assert.doesNotMatch(textOf(card, ' '), /undefined|NaN|[0-9a-f]{8}-[0-9a-f]{4}/)
  if (tindakan in RULE_CHANGES) assert.match(card, /<\/h3><dl>/, 'the card says what changes')
  const isExempt = Object.values(WITHOUT_CHANGES).some((names) => names.split(' ').includes(tindakan))
  if (isExempt || (preview && !(tindakan in LIST_CHANGES))) return
  const [, nama, change] = /<\/h3><dl><div><dt>(.*?)<\/dt><dd>(.*?)<\/dd>/.exec(card) ?? []
  assert.ok(nama && change, 'the card names nobody')
  const { rows } = await regency.testDb.owner.query(
    'select individu_id from individu where nama_lengkap = $1 or nama_lengkap is null',
    [textOf(nama)],
  )
  const facts = await act(regency, 'sistem', (own) =>
    findFaktaBulk(
      own,
      rows.map(({ individu_id }) => individu_id),
    ),
  )
  assert.ok(
    [...facts.values()].some(({ nama_lengkap }) => nama_lengkap === textOf(nama)),
    `${nama} is nobody’s name`,
  )
}

/** Proposes an act three times: it is withdrawn, refused, and at last confirmed. */
export async function assertApproval(office: Office, approval: Approval, sent: object): Promise<void> {
  const { declared, first, second: roles } = approval
  const { proposer, second, propose, confirm, confirmAs, end, countWork } = openDoors(office, approval, sent)
  const [withdrawn, refused, id] = [randomUUID(), randomUUID(), randomUUID()]
  for (const [who, ended] of [
    [proposer, withdrawn],
    [second, refused],
  ] as const) {
    assert.deepEqual([await propose(ended), await end(who, ended), await end(who, ended)], ['ok', 'ok', 'ok'])
    assert.equal(await propose(ended), 'perkara.usul_ditolak')
    assert.match(await confirm(ended), /^(perkara.usul_ditolak|daerah.belum_diusulkan)$/)
  }
  assert.deepEqual([await propose(id), await propose(id)], ['ok', 'ok'])
  const change = declared.approval?.confirmedBy
    ? { periode: '2030-01' }
    : { sebab_ditarik: 'Sebab yang lain.' }
  assert.equal(await (declared.approval?.confirmedBy ? propose : confirm)(id, change), 'perkara.isi_lain')
  await assert.rejects(confirmAs(id, { isUnconfirmed: true }), { code: 'petugas.belum_diakui' })
  // with one role for both, the first officer's second call was a retry
  if (first[0] !== roles[0])
    await assert.rejects(confirmAs(id, { petugas_id: actor(proposer).petugas_id }), {
      code: 'perkara.orang_sama',
    })

  const { body } = await office.ask(proposer, 'GET', WAITING_PAGE)
  assert.ok(body.includes(`Keliru ${refused}`), 'the proposer reads why')
  const card = body.split('class="card approval"').find((html) => html.includes(id)) ?? ''
  assert.match(card, new RegExp(`Diajukan oleh ${proposer}[^]*Tarik kembali<`, 'i'))
  assert.ok(card.includes(findWords(`akibat.${declared.tindakan}`) ?? 'no text'), 'the card says the effect')
  assert.equal(card.includes('<dt>Nama</dt>'), 'individu_id' in sent)
  await assertChanges(office, approval, second, id)

  const waiting = await countWork()
  assert.deepEqual([await confirm(id), await confirm(id)], ['ok', 'ok'])
  assert.deepEqual(
    await countWork(),
    waiting.map((count) => count - 1),
  )
  assert.match(await end(proposer, id), /^perkara.(berubah|tidak_ada)$/)
  // some inputs set the clock back, and these would then crowd out their refusals
  await office.regency.testDb.owner.query('delete from usul_tindakan where usul_id = any ($1)', [
    [withdrawn, refused],
  ])
}
