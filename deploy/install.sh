#!/bin/sh
# Takes a bare Debian or Ubuntu to a running register. Run again, it changes only what is missing, or upgrades.
# docs/operasi/pasang.md
set -eu
umask 022
export npm_config_update_notifier=false

DATA=/var/lib/setara/register
LINK=/opt/setara
# The same folder and packages as in bin/setup.mjs, so that the program finds them.
TOOLS=/var/lib/setara/alat/nodejs26-postgresql18
WANTED='nodejs=26 postgresql=18'
# It runs as root. The digests are those of build 0 in conda-forge's repodata: change all three lines together.
MAMBA_VERSION=2.9.0
MAMBA_SHA256_X86_64=8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd
MAMBA_SHA256_AARCH64=e705ffeed90ce0659eb546e4b1e1028c9eaf0bc9cc854867b19ac5ce0ba5852f
UNIT=/etc/systemd/system/setara.service
CADDYFILE=/etc/caddy/Caddyfile
MARK='# Written by deploy/install.sh of Setara.'

usage() {
  cat <<'TEXT'
Pakai: sudo sh install.sh [--ya] [--pulihkan] [NAMA-SITUS]
  NAMA-SITUS   misalnya setara.desaku.id. Tanpa ini, Caddy dan firewall tidak disentuh
  --pulihkan   siapkan mesinnya saja, untuk memulihkan register dari cadangan
  --ya         jangan tanyakan persetujuan atas rencananya
TEXT
}

fail() {
  printf '%s\n' "$@" >&2
  exit 1
}

step() {
  printf '\n== %s\n' "$1"
}

has() {
  command -v "$1" >/dev/null 2>&1
}

read_arguments() {
  domain='' agreed='' restoring=''
  for argument; do
    case $argument in
      --ya) agreed=ya ;;
      --pulihkan) restoring=ya ;;
      -h | --help) usage && exit 0 ;;
      -*) fail "Pilihan $argument tidak dikenal." "$(usage)" ;;
      *) [ -z "$domain" ] || fail 'Sebut satu nama situs saja.' && domain=$argument ;;
    esac
  done
  [ -n "$domain" ] || return 0
  # It goes into Caddy's file and into commands. The first test also refuses a line break, which grep would pass.
  case $domain in *[!A-Za-z0-9.-]*) domain='?' ;; esac
  printf '%s' "$domain" | grep -Eq '^([A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?\.)+[A-Za-z][A-Za-z0-9-]+$' ||
    fail 'Nama situs hanya boleh memuat huruf, angka, titik, dan tanda hubung.' 'Contoh: setara.desaku.id. Belum ada yang diubah.'
  domain=$(printf '%s' "$domain" | tr '[:upper:]' '[:lower:]')
}

check_machine() {
  [ "$(id -u)" = 0 ] || fail 'Perlu root.' 'Awali perintahnya dengan sudo.'
  { has apt-get && [ -d /run/systemd/system ]; } ||
    fail 'Ini hanya untuk Debian atau Ubuntu dengan systemd.' 'Untuk mesin lain: docs/operasi/pasang.md, "Tanpa layanan".'
  source=$(cd "$(dirname "$0")/.." && pwd -P)
  [ -f "$source/bin/setara.mjs" ] || fail 'Jalankan berkas ini di tempatnya: dalam klon git, atau paket yang sudah dibuka.'
  [ ! -e "$LINK" ] || [ -L "$LINK" ] || fail "$LINK sudah ada, dan bukan tautan." 'Lihat docs/operasi/perbarui.md. Belum ada yang diubah.'
  # It may have its data elsewhere, another PostgreSQL, and a unit with its own lines.
  [ ! -e "$UNIT" ] || [ -e "$UNIT.d/alat.conf" ] ||
    fail 'Layanan setara di sini dahulu dipasang dengan tangan, dan tidak akan ditimpa.' \
      'Perbarui dengan "setara perbarui" (docs/operasi/perbarui.md). Belum ada yang diubah.'
  [ -n "$domain" ] || return 0
  getent hosts "$domain" >/dev/null ||
    fail "Nama $domain belum dikenal di internet (DNS)." 'Arahkan dahulu nama itu ke mesin ini. Belum ada yang diubah.'
  if has_foreign_proxy; then
    fail 'Mesin ini sudah punya server web dengan pengaturannya sendiri, yang tidak akan ditimpa.' \
      'Jalankan tanpa nama situs, lalu ikuti "Proxy sendiri" di docs/operasi/pasang.md.'
  fi
}

has_foreign_proxy() {
  systemctl is-active --quiet nginx || systemctl is-active --quiet apache2 || {
    [ -f "$CADDYFILE" ] && ! grep -qxF "$MARK" "$CADDYFILE" &&
      { ! dpkg -s caddy >/dev/null 2>&1 || dpkg --verify caddy | grep -qF "$CADDYFILE"; }
  }
}

# SSH may come through a VPN, whose port is not known here.
must_leave_firewall() {
  grep -Eq '^ *(wg|tun|tailscale)[^:]*:' /proc/net/dev ||
    systemctl is-active --quiet firewalld || systemctl is-active --quiet nftables ||
    systemctl is-active --quiet netfilter-persistent
}

is_ufw_on() {
  has ufw && LC_ALL=C ufw status | grep -q '^Status: active'
}

# From every source, since a port that is missed here locks its owner out.
list_ssh_ports() {
  {
    echo 22
    printf '%s\n' "${SSH_CONNECTION:-}" | awk '{ print $4 }'
    /usr/sbin/sshd -T 2>/dev/null | awk '$1 == "port" || $1 == "listenaddress" { print $2 }'
    systemctl show --property=Listen --value ssh.socket 2>/dev/null | awk '{ print $1 }'
    ss -Hltnp 2>/dev/null | awk '/"(sshd|dropbear)/ && $4 !~ /^(127\.|\[::1\])/ { print $4 }'
  } | sed 's/.*://' | grep -E '^[0-9]+$' | sort -nu
}

is_set_up() {
  [ -f "$DATA/kunci-cadangan.pub" ]
}

confirm_plan() {
  echo 'Yang akan diubah di mesin ini:'
  echo "- Paket rclone dan beberapa alat kecil, lewat apt. Node 26 dan PostgreSQL 18 dari conda-forge, di ${TOOLS%/*}."
  if [ -L "$LINK" ]; then
    echo '- Setara diperbarui bila versi ini lebih baru, sesudah sebuah cadangan.'
  else
    echo "- Setara di $LINK, dengan perintah /usr/local/bin/setara."
  fi
  echo "- Pengguna dan layanan setara, dengan cadangan tiap malam. Datanya di $DATA."
  if [ -n "$domain" ]; then
    echo "- Caddy untuk https://$domain, di $CADDYFILE."
    if must_leave_firewall; then
      echo '- Firewall tidak disentuh, karena mesin ini punya firewall lain atau VPN. Buka sendiri porta 80 dan 443.'
    elif is_ufw_on; then
      echo '- Firewall ufw dibuka untuk web (80, 443). Aturannya yang lain tetap.'
    else
      echo "- Firewall ufw menyala. Yang dibuka: web (80, 443) dan SSH ($(list_ssh_ports | xargs)). Porta lain tertutup, kecuali sudah diizinkan."
    fi
  fi
  [ -z "$agreed" ] || return 0
  printf 'Lanjutkan? [ya/tidak] '
  read -r answer || answer=''
  case $answer in y | ya | Y | Ya) ;; *) fail 'Belum ada yang diubah.' ;; esac
}

install_packages() {
  step 'Paket sistem'
  export DEBIAN_FRONTEND=noninteractive
  # what an interrupted run has left
  dpkg --configure -a </dev/null
  apt-get -o DPkg::Lock::Timeout=600 update -qq </dev/null
  set -- ca-certificates curl bzip2 iproute2 rclone
  [ -z "$domain" ] || set -- "$@" caddy
  [ -z "$domain" ] || must_leave_firewall || set -- "$@" ufw
  apt-get -o DPkg::Lock::Timeout=600 install -qq -y --no-install-recommends "$@" </dev/null >/dev/null ||
    fail 'Paket di atas tidak bisa dipasang.' 'Caddy ada mulai Debian 12 dan Ubuntu 24.04. Sesudah sebabnya diatasi, ulangi.'
}

install_tools() {
  PATH=$TOOLS/bin:$PATH
  [ ! -x "$TOOLS/bin/node" ] || return 0
  step 'Node 26 dan PostgreSQL 18 (beberapa menit)'
  mamba=micromamba
  if ! has micromamba; then
    download_micromamba
    mamba=$work/bin/micromamba
  fi
  # An environment can't be moved, so a link to it appears once it is complete.
  rm -rf "$TOOLS.isi"
  # shellcheck disable=SC2086 # a list of words
  MAMBA_ROOT_PREFIX=$work/mamba "$mamba" create --yes --quiet -p "$TOOLS.isi" --override-channels -c conda-forge $WANTED </dev/null
  ln -sfn "$TOOLS.isi" "$TOOLS"
}

download_micromamba() {
  by_hand='pasang micromamba sendiri di /usr/local/bin (https://mamba.readthedocs.io), lalu ulangi.'
  case $(uname -m) in
    x86_64) platform=linux-64 digest=$MAMBA_SHA256_X86_64 ;;
    aarch64) platform=linux-aarch64 digest=$MAMBA_SHA256_AARCH64 ;;
    *) fail "Pemasang tidak mengenal micromamba untuk prosesor $(uname -m)." "Silakan $by_hand" ;;
  esac
  archive=$work/micromamba.tar.bz2
  curl -fsSL "https://micro.mamba.pm/api/micromamba/$platform/$MAMBA_VERSION" -o "$archive" ||
    fail 'micromamba tidak bisa diunduh.' "Periksa sambungan internet, atau $by_hand"
  [ "$(sha256sum <"$archive")" = "$digest  -" ] ||
    fail "Unduhan micromamba $MAMBA_VERSION tidak cocok dengan SHA-256 yang dikenal, jadi tidak dibuka dan tidak dijalankan." \
      "Coba lagi lewat jaringan lain. Bila tetap, $by_hand"
  tar -xjf "$archive" -C "$work" --no-same-owner bin/micromamba
}

# Both a checkout and an opened package are installed as a package, the way `setara perbarui` installs the next one.
pack_source() {
  package=$work/setara.tgz
  if [ -f "$source/bin/prepack.mjs" ]; then
    mkdir "$work/source"
    tar -C "$source" --exclude=./.git --exclude=./node_modules --exclude=./.setara -cf - . | tar -C "$work/source" --no-same-owner -xf -
    (cd "$work/source" && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error && npm pack --silent) </dev/null >/dev/null
    mv "$work"/source/setara-*.tgz "$package"
  else
    tar -C "$source" --transform 's,^\.,package,S' --owner=0 --group=0 --mode=go+rX,go-w --hard-dereference -czf "$package" .
  fi
}

read_version() {
  node -p 'require(process.argv[1]).version' "$1/package.json"
}

install_program() {
  version=$(read_version "$source")
  if [ -e "$LINK" ] && dpkg --compare-versions "$(read_version "$LINK")" ge "$version"; then
    echo "Setara $(read_version "$LINK") sudah terpasang."
    return 0
  fi
  step "Setara $version (beberapa menit)"
  pack_source
  if [ -e "$LINK" ] && is_set_up; then
    SETARA_DATA=$DATA node "$LINK/bin/setara.mjs" perbarui "$package" </dev/null
    return 0
  fi
  folder=/opt/setara-$version-npm
  rm -rf "$folder"
  mkdir -p "$folder"
  echo '{ "private": true }' >"$folder/package.json"
  (cd "$folder" && npm install --omit=dev --ignore-scripts --no-audit --no-fund --loglevel=error --install-strategy=shallow "$package") </dev/null
  ln -sfn "$folder/node_modules/setara" "$LINK"
}

install_service() {
  id setara >/dev/null 2>&1 || useradd --system --user-group --home-dir "$DATA" --shell /usr/sbin/nologin setara
  install -d -m 755 "${DATA%/*}" "$UNIT.d"
  [ -d "$DATA" ] || install -d -m 700 -o setara -g setara "$DATA"
  # The old one may be a link into the program, which must not be written through.
  rm -f /usr/local/bin/setara
  cat >/usr/local/bin/setara <<TEXT
#!/bin/sh
$MARK
export SETARA_DATA="\${SETARA_DATA:-$DATA}" PATH="$TOOLS/bin:\$PATH"
exec node $LINK/bin/setara.mjs "\$@"
TEXT
  chmod 755 /usr/local/bin/setara
  printf '%s\n[Service]\nEnvironment=PATH=%s/bin:/usr/local/bin:/usr/bin:/bin\n' "$MARK" "$TOOLS" >"$UNIT.d/alat.conf"
  install -m 644 "$LINK/deploy/setara.service" "$UNIT"
  systemctl daemon-reload
}

install_proxy() {
  step "Caddy untuk $domain"
  # The operator may have added to it, such as a practice site.
  if ! grep -qxF "$domain {" "$CADDYFILE"; then
    { echo "$MARK" && sed "s/{[\$]SETARA_NAMA:[^}]*}/$domain/" "$LINK/deploy/Caddyfile"; } >"$work/Caddyfile"
    install -m 644 --backup=numbered "$work/Caddyfile" "$CADDYFILE"
  fi
  systemctl enable --quiet caddy
  systemctl reload-or-restart caddy ||
    fail 'Caddy tidak menyala.' 'Baca sebabnya: journalctl -u caddy. Sesudah diatasi, ulangi perintah ini.'
  ! must_leave_firewall || return 0
  # One that is on may admit SSH from some places only. Another is switched on after every rule has been taken.
  for port in $(is_ufw_on || list_ssh_ports) 80 443; do ufw allow "$port/tcp" >/dev/null; done
  ufw --force enable
}

set_up_register() {
  if is_set_up && { [ -z "$domain" ] || grep -qxF "SETARA_ALAMAT='https://$domain'" "$DATA/pengaturan.env"; }; then
    return 0
  fi
  step 'Register'
  [ -z "$domain" ] || export SETARA_ALAMAT="https://$domain"
  # A running site keeps the settings with which it started.
  systemctl stop setara
  (cd / && setara pasang)
}

start_site() {
  step 'Menyalakan situs'
  systemctl enable --quiet --now setara
  port=$(sed -n "s/^SETARA_PORT='\([0-9]*\)'\$/\1/p" "$DATA/pengaturan.env")
  curl -fsS --retry 60 --retry-delay 2 --retry-all-errors -o /dev/null "http://127.0.0.1:${port:-8080}/sehat" 2>/dev/null ||
    fail 'Situs belum menjawab.' 'Baca sebabnya: journalctl -u setara. Sesudah diatasi, ulangi perintah ini.'
  echo "Situs sudah menyala sebagai layanan${domain:+, di https://$domain}. Perintah \"server\" tidak perlu dijalankan."
  grep -q '^SETARA_CADANGAN_JAUH=' "$DATA/pengaturan.env" ||
    echo "Cadangannya masih di mesin ini saja. Salin ke luar: $LINK/docs/operasi/cadangan.md"
}

main() {
  read_arguments "$@"
  PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin
  check_machine
  confirm_plan
  work=$(mktemp -d /var/tmp/setara-install.XXXXXX)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' HUP INT TERM
  # the service's user reads the package during an upgrade
  chmod 755 "$work"
  install_packages
  install_tools
  install_program
  install_service
  [ -z "$domain" ] || install_proxy
  if [ -n "$restoring" ] && ! is_set_up; then
    printf '\n%s\n' "Mesin siap. Pulihkan registernya ($LINK/docs/operasi/cadangan.md), lalu ulangi perintah ini tanpa --pulihkan."
    return 0
  fi
  set_up_register
  start_site
}

main "$@"
