/** The command {@code hamstring new}, which writes a project from the package's templates. */
package io.hamstring.cli.project;
