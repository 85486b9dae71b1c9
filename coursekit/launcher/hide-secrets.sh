# shellcheck shell=sh
# Keeps secrets out of a launcher's arguments, which every user of the machine can read. It moves each one to
# an environment variable and leaves the variable's name in its place. SecretArguments.java puts them back.

is_secret_flag() {
  flag_name=$1
  case $flag_name in *[[:upper:]]*) flag_name=$(printf %s "$1" | LC_ALL=C tr '[:upper:]' '[:lower:]') ;; esac
  case $flag_name in
    --requirepass | --masterauth | --primaryauth | --masteruser | --primaryuser | --raft-secret) ;;
    --tls-key-file-pass | --tls-client-key-file-pass | --user | --rename-command | --loadmodule | --hash-seed) ;;
    *) return 1 ;;
  esac
}

# Takes the script's arguments. If they hold a secret, it runs the script again without it, so that the
# shell does not show it during a build either.
hide_secrets() {
  hidden_count=0 is_secret=no needs_value=no
  for argument; do
    shift
    flag=
    case $needs_value:$argument in
      yes:*) needs_value=no ;;
      no:--*)
        flag=${argument%%[= ]*}
        if is_secret_flag "$flag"; then is_secret=yes; else is_secret=no; fi
        # A flag may share an argument with its value, as in --user=app or "--user app".
        case $argument in
          "$flag") needs_value=$is_secret ;;
          "$flag="*) flag=$flag= ;;
          *) flag="$flag " ;;
        esac
        ;;
    esac
    value=${argument#"$flag"}
    case $is_secret:$needs_value:$value in
      # The launcher has to see a final -, which stands for standard input.
      yes:no:- | 'yes:no:<REDISCOVER_SECRET_'*'>') ;;
      yes:no:*)
        hidden_count=$((hidden_count + 1))
        export "REDISCOVER_SECRET_$hidden_count=$value"
        argument="$flag<REDISCOVER_SECRET_$hidden_count>"
        ;;
    esac
    set -- "$@" "$argument"
  done
  [ "$hidden_count" = 0 ] || exec /bin/sh "$0" "$@"
}
