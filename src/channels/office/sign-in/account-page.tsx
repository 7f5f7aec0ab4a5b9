import { say } from '../../../platform/lib/language.ts'
import type { KunciRow, NewDevice, OpenSession } from '../../../core/petugas/akun-store.ts'
import type { Unconfirmed } from '../../../core/petugas/pengakuan-store.ts'
import type { Shown } from '../../../platform/http/add-page.ts'
import { formatMinute } from '../../../core/periode/clock.ts'
import { tellWay } from '../../../administration/kantor/pengakuan/look-pengakuan.ts'

/** The officer's own account: new browsers, open sessions, keys. */
export function showAccount(
  props: {
    devices: readonly NewDevice[]
    sessions: readonly OpenSession[]
    keys: readonly KunciRow[]
    /** Where reminders go. */
    surel: string | null
    isDemo: boolean
  } & WaitingProps,
): Shown {
  const { devices, sessions, keys, surel } = props
  const body = (
    <>
      <div class="row">
        <h1>{say('akun')}</h1>
      </div>
      <form method="post" action="/petugas/akun">
        {devices.length > 0 && <NewDevices devices={devices} />}
        {props.waiting.length > 0 && <Waiting {...props} />}
        <section class="card">
          <h2>{say('akun.sesi')}</h2>
          <p class="dim">{say('akun.sesi_kata')}</p>
          {sessions.map(({ sesi, perangkat, dipakai_pada, isOwn, peran }) => (
            <p>
              <strong>{perangkat}</strong>{' '}
              {`${say(`peran.${peran}`)}, ${say('akun.terakhir', { kapan: formatMinute(dipakai_pada) })}`}{' '}
              {isOwn ? (
                <span class="tag good">{say('akun.ini')}</span>
              ) : (
                <button name="sesi" value={sesi} class="send">
                  {say('akun.akhiri', { perangkat })}
                </button>
              )}
            </p>
          ))}
          {sessions.length > 1 && (
            <button name="aksi" value="akhiri_lain" class="send">
              {say('akun.akhiri_lain')}
            </button>
          )}
        </section>
        <Keys keys={keys} isFresh={sessions.some(({ isOwn, isFresh }) => isOwn && isFresh)} />
        <section class="card">
          <h2>{say('akun.surel')}</h2>
          <label for="surel">{props.isDemo ? say('surel.ditahan') : say('akun.surel_kata')}</label>
          <input id="surel" name="surel" type="email" autocomplete="email" value={surel ?? ''} />{' '}
          <button name="aksi" value="surel" class="send">
            {say('akun.surel_simpan')}
          </button>
        </section>
      </form>
    </>
  )
  return { title: say('akun'), body }
}

function NewDevices({ devices }: { devices: readonly NewDevice[] }) {
  return (
    <section class="card problem" role="alert">
      <h2>{say('akun.baru')}</h2>
      <ul>
        {devices.map(({ perangkat, created_at }) => (
          <li>{`${perangkat}: ${formatMinute(created_at)}`}</li>
        ))}
      </ul>
      <p>{say('akun.baru_kata')}</p>
      <button name="aksi" value="kenali" class="send">
        {say('akun.kenali')}
      </button>{' '}
      <button name="aksi" value="akhiri_lain" class="send">
        {say('akun.bukan')}
      </button>
    </section>
  )
}

interface WaitingProps {
  /** What other officers made for this account. */
  waiting: readonly Unconfirmed[]
  mayConfirm: boolean
}

function Waiting({ waiting, mayConfirm }: WaitingProps) {
  return (
    <section class="card problem">
      <h2>{say('pengakuan.menunggu')}</h2>
      <p>{say('pengakuan.untuk_pemilik')}</p>
      {waiting.map((one) => (
        <p>
          <strong>{tellWay(one)}</strong>{' '}
          {mayConfirm && (
            <button name="akui" value={one.hash.toString('hex')} class="send">
              {say('pengakuan.milik_saya')}
            </button>
          )}
        </p>
      ))}
    </section>
  )
}

/** Keys are revoked only by somebody who has just signed in. A new device is also added with a passkey's signature. */
function Keys({ keys, isFresh }: { keys: readonly KunciRow[]; isFresh: boolean }) {
  const own = keys.find(({ isOwn }) => isOwn)
  const hasPasskey = keys.some(({ cara }) => cara === 'passkey')
  const mayAdd = isFresh || hasPasskey
  return (
    <section class="card">
      <h2>{say('akun.kunci')}</h2>
      {keys.length === 0 && <p>{say('akun.tanpa_kunci')}</p>}
      {own && !isFresh && (
        <>
          <p>{say('akun.masuk_lagi_kata')}</p>
          <a class="button" href="/petugas/masuk/lagi">
            {say('akun.masuk_lagi')}
          </a>
        </>
      )}
      {keys.map(({ kunci, perangkat, created_at, cara, isOwn }) => (
        <p>
          <strong>{say(`akun.${cara}`)}</strong>{' '}
          {`${perangkat}, ${say('akun.dibuat', { kapan: formatMinute(created_at) })}`}{' '}
          {isOwn ? (
            <span class="tag good">{say('akun.dipakai')}</span>
          ) : (
            isFresh && (
              <button name="kunci" value={kunci} class="send">
                {say('akun.cabut', { perangkat })}
              </button>
            )
          )}
        </p>
      ))}
      {own && mayAdd && (
        <>
          <button name="aksi" value="tambah" class="send">
            {say('akun.tambah')}
          </button>
          {own.cara === 'sandi' && <p class="dim">{say('akun.ganti_sandi')}</p>}
          {!hasPasskey && <p class="dim">{say('akun.perlu_passkey')}</p>}
        </>
      )}
    </section>
  )
}

/** The link with which the officer adds another device. It is shown once. */
export function showAddDevice(link: string, picture: string): Shown {
  const body = (
    <>
      <div class="row">
        <h1>{say('akun.tambah')}</h1>
      </div>
      <div class="card">
        <p>{say('akun.tambah_kata')}</p>
        <p>
          <img src={picture} alt={say('akun.gambar')} width="200" height="200" />
        </p>
        <p class="code">
          <a href={link}>{link}</a>
        </p>
      </div>
      <a class="button" href="/petugas/akun">
        {say('lanjut')}
      </a>
    </>
  )
  return { title: say('akun.tambah'), body }
}
