/** Generates the documentation and metadata of a release. The scripts in this module package it. */
@NullMarked
package io.quorate.deploy;

import org.jspecify.annotations.NullMarked;
