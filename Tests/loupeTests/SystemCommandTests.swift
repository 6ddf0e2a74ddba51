import TestKit
import Testing

/// `\e`, `\!` and `\cd` in the program.
@Suite struct SystemCommandTests {
  @Test func `the editor and the shell run from the prompt`() throws {
    let home = try ScratchHome([
      "edit.sh": #"text=$(sed s/100/4700/ "$1"); echo "$text" > "$1""#, "data/n.txt": "8128\n",
    ])
    let terminal = try home.start(#"EDITOR="sh $HOME/edit.sh" exec $LOUPE --family sql"#)
    try terminal.type("", until: "sql>")
    try terminal.type("SELECT 100 + 11;\r", until: "1 row")
    try terminal.type("\\e\r", until: "4711")
    try terminal.type("\\cd data\r\\! cat n.txt\r", until: "8128")
    withExtendedLifetime(home) {}
  }

  @Test func `a new directory applies to files but not to the open data folder`() throws {
    let home = try ScratchHome(["data/n.txt": "8128\n"])
    _ = try home.run(
      lines: ["\\cd data", "sql CREATE TABLE t (n int)", "sql COPY t FROM 'n.txt'"], ["./kept"])
    #expect(try home.run(lines: ["sql TABLE t"], ["./kept"]).contains("8128"))
  }
}
