import EngineAPI

package let sqlNames = FamilyNames(
  "sql", aliases: ["postgres", "postgresql", "pg", "pgsql"], clientNames: ["psql"],
  fileExtensions: ["sql", "psql", "pgsql"], schemes: ["postgresql", "postgres"])
