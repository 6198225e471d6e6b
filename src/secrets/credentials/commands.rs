//! Finds the credentials among a command's arguments, as in `curl -u deploy:secret`.

/// The characters between the words of a command.
pub const BLANKS: [char; 2] = [' ', '\t'];

/// Precedes a credential that is piped into a command.
const PIPED: &str = "echo ";

/// Follows a command of Windows, which ignores letter case. Its arguments are an account and its password.
const ACCOUNT: &str = " user ";

/// A word on a line, and the text after which the rest of that line holds a credential. A space also matches a tab.
pub const COMMANDS: [(&str, &str); 18] = [
    ("curl", " -u "),
    ("curl", " --user "),
    ("login", " -p "),
    ("mysql", " -p"),
    ("sshpass", " -p"),
    ("chpasswd", PIPED),
    ("IDENTIFIED", " BY "),
    ("--password-stdin", PIPED),
    ("redis-cli", " -a "),
    ("sqlcmd", " -P "),
    ("mongosh", " -p "),
    ("ldapsearch", " -w "),
    ("ConvertTo-SecureString", "ConvertTo-SecureString "),
    ("rabbitmqctl", " add_user "),
    ("requirepass", "requirepass "),
    ("machine", " password "),
    ("net", ACCOUNT),
    ("net.exe", ACCOUNT),
];

/// `net` alone is too common for a clue. A tab is one anyway.
const NET_CLUES: [&str; 2] = ["net user ", "net  "];

/// A text has one of these if it has a command's credential.
pub fn command_clues<'c>() -> impl Iterator<Item = &'c str> {
    COMMANDS.into_iter().map(|(command, _)| command).filter(|command| *command != "net").chain(NET_CLUES)
}

/// A command, and the column at which its credential starts.
pub type CommandCredential = (&'static str, usize);

/// Reads a text line by line. Both arrays follow the order of [`COMMANDS`].
#[derive(Default)]
pub struct CommandScanner {
    /// A command that searches its whole line is read once per line, which keeps the search linear.
    is_seen: [bool; COMMANDS.len()],
    /// Whether a backslash continues the command's options on the next line.
    is_continued: [bool; COMMANDS.len()],
}

impl CommandScanner {
    /// Returns the credentials that a new line has for the commands above it.
    pub fn start_line(&mut self, line: &str) -> Vec<CommandCredential> {
        self.is_seen.fill(false);

        let mut found = Vec::new();
        for ((command, marker), is_continued) in COMMANDS.into_iter().zip(&mut self.is_continued) {
            if *is_continued {
                found
                    .extend(continued_option(&line.replace('\t', " "), marker).map(|value| (command, value)));
                *is_continued = continues(line);
            }
        }
        found
    }

    /// Returns the credentials of the word at `column`, if it is a command.
    pub fn read_word(&mut self, line: &str, word: &str, column: usize) -> Vec<CommandCredential> {
        let mut found = Vec::new();
        for (index, &(command, marker)) in COMMANDS.iter().enumerate() {
            if !word.eq_ignore_ascii_case(command) {
                continue;
            }
            if marker == ACCOUNT {
                found.extend(account_password(line, column + word.len()).map(|value| (command, value)));
                continue;
            }
            if word != command || self.is_seen[index] {
                continue;
            }
            self.is_seen[index] = true;

            let last_use = line.rfind(command).unwrap_or(column);
            self.is_continued[index] = marker.starts_with(" -") && continues(&line[last_use..]);
            let start = credential_start(&line.replace('\t', " "), marker, column);
            found.extend(start.map(|value| (command, value)));
        }
        found
    }
}

/// An option before the command, or after `sudo`, belongs to another command. A variable may still pass an earlier `user:password` on.
fn credential_start(line: &str, marker: &str, command_column: usize) -> Option<usize> {
    let mut starts = line.match_indices(marker).map(|(start, _)| start);
    let start = starts.find(|start| {
        let is_own = *start >= command_column && !line[..*start].ends_with(" sudo");
        marker == PIPED || is_own || starts_with_login(&line[start + marker.len()..])
    });
    Some(start? + marker.len())
}

/// Locates the password in arguments such as `user admin PASSWORD /add`. Options may be anywhere, and `*` asks for a prompt.
fn account_password(line: &str, command_end: usize) -> Option<usize> {
    let subcommand = ACCOUNT.trim_ascii();
    let (first, after) =
        line[command_end..].strip_prefix(BLANKS)?.trim_start().split_at_checked(subcommand.len())?;
    if !first.eq_ignore_ascii_case(subcommand) {
        return None;
    }

    let mut rest = after.strip_prefix(BLANKS)?.trim_start();
    let mut has_account = false;
    while !rest.is_empty() && !rest.starts_with(['*', '&', '|', '>', ';', '#']) {
        let is_option = rest.starts_with('/');
        if has_account && !is_option {
            return Some(line.len() - rest.len());
        }

        let quoted = rest.strip_prefix('"').and_then(|inside| inside.split_once('"'));
        let (argument, after) = quoted.or_else(|| rest.split_once(BLANKS))?;
        if argument.ends_with(';') {
            return None;
        }
        has_account |= !is_option;
        rest = after.trim_start();
    }
    None
}

/// Recognizes `user:password`, but not the `1000:1000` of a user and a group.
fn starts_with_login(text: &str) -> bool {
    let word = text.split(' ').next().unwrap_or_default();
    word.contains(':') && word.contains(char::is_alphabetic)
}

/// On a line of its own, an option may follow a tab or nothing.
fn continued_option(line: &str, marker: &str) -> Option<usize> {
    let arguments = line.split_once("&&").map_or(line, |(arguments, _)| arguments);
    match arguments.trim_start().strip_prefix(marker.trim_start()) {
        Some(value) => Some(arguments.len() - value.len()),
        None => credential_start(arguments, marker, 0),
    }
}

fn continues(arguments: &str) -> bool {
    arguments.trim_end().ends_with('\\') && !arguments.contains("&&")
}
